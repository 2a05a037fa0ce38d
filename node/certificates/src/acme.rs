//! Orders a certificate by ACME. The authority checks the domain on the pages' own port (RFC 8737).

use std::{fs, future::Future, path::Path, pin::Pin, time::Duration};

use anyhow::{Context as _, bail};
use bytes::Bytes;
use dctrl_api::node_client::outside;
use dctrl_http::{Certificates, outgoing};
use dctrl_settings::{Https, home};
use http_body_util::BodyExt;
use instant_acme::{
    Account, AuthorizationStatus, BodyWrapper, BytesResponse, ChallengeType, HttpClient,
    Identifier, NewAccount, NewOrder, Order, OrderStatus, RetryPolicy,
};
use rcgen::{CertificateParams, CustomExtension, KeyPair};
use ureq::{
    http::Request,
    tls::{Certificate, RootCerts, TlsConfig},
};

const TIMEOUT: Duration = Duration::from_secs(30);

/// The node's usual HTTP client, for the ACME library.
struct Client(ureq::Agent);

impl HttpClient for Client {
    fn request(
        &self,
        request: Request<BodyWrapper<Bytes>>,
    ) -> Pin<Box<dyn Future<Output = Result<BytesResponse, instant_acme::Error>> + Send>> {
        let agent = self.0.clone();
        let send = async move {
            let (parts, body) = request.into_parts();
            let body = body.collect().await?.to_bytes();
            let exchange = move || {
                let response = match body.is_empty() {
                    true => agent.run(Request::from_parts(parts, ())),
                    false => agent.run(Request::from_parts(parts, &body[..])),
                };
                let (parts, mut body) = response?.into_parts();
                anyhow::Ok((parts, body.read_to_vec()?))
            };
            let (parts, body) = outside(exchange).await??;
            anyhow::Ok(BytesResponse {
                parts,
                body: Box::new(Bytes::from(body)),
            })
        };
        Box::pin(async move {
            send.await
                .map_err(|error| instant_acme::Error::Other(error.into()))
        })
    }
}

/// The node's account at the authority, which is opened if need be.
async fn account(settings: &Https, folder: &Path) -> anyhow::Result<Account> {
    let mut tls = TlsConfig::builder();
    if let Some(file) = &settings.acme_authority {
        let pem = fs::read(file).with_context(|| file.display().to_string())?;
        tls = tls.root_certs(RootCerts::new_with_certs(&[Certificate::from_pem(&pem)?]));
    }
    let builder = Account::builder_with_http(Box::new(Client(
        outgoing::config(TIMEOUT)
            .tls_config(tls.build())
            .build()
            .into(),
    )));
    let digest = ring::digest::digest(&ring::digest::SHA256, settings.acme_directory.as_bytes());
    let file = folder.join(format!(
        "account-{}.json",
        hex::encode(&digest.as_ref()[..4])
    ));
    if let Ok(saved) = fs::read(&file) {
        return Ok(builder
            .from_credentials(serde_json::from_slice(&saved)?)
            .await?);
    }
    let new = NewAccount {
        contact: &[],
        terms_of_service_agreed: true,
        only_return_existing: false,
    };
    let (account, credentials) = builder
        .create(&new, settings.acme_directory.clone(), None)
        .await?;
    home::write(&file, serde_json::to_vec(&credentials)?)?;
    Ok(account)
}

/// Serves the response to the challenge, and asks the authority to validate it.
async fn answer(
    order: &mut Order,
    domain: &str,
    certificates: &Certificates,
) -> anyhow::Result<()> {
    let mut authorizations = order.authorizations();
    let mut authorization = authorizations
        .next()
        .await
        .context("the order has no authorization")??;
    if authorization.status == AuthorizationStatus::Valid {
        return Ok(());
    }
    let mut challenge = authorization
        .challenge(ChallengeType::TlsAlpn01)
        .context("the authority does not offer tls-alpn-01")?;
    let (mut params, key) = (
        CertificateParams::new([domain.to_owned()])?,
        KeyPair::generate()?,
    );
    params.custom_extensions = vec![CustomExtension::new_acme_identifier(
        challenge.key_authorization().digest().as_ref(),
    )];
    certificates.answer_challenge(&(key.serialize_pem() + &params.self_signed(&key)?.pem()))?;
    Ok(challenge.set_ready().await?)
}

/// The authority's reason for a failed validation.
async fn problem(order: &mut Order) -> Option<String> {
    let mut authorizations = order.authorizations();
    let mut authorization = authorizations.next().await?.ok()?;
    authorization
        .refresh()
        .await
        .ok()?
        .challenges
        .iter()
        .find_map(|one| one.error.as_ref()?.detail.clone())
}

/// Returns the key and the chain of a new certificate, in PEM.
pub(super) async fn order(
    settings: &Https,
    domain: &str,
    folder: &Path,
    certificates: &Certificates,
) -> anyhow::Result<String> {
    let names = [Identifier::Dns(domain.to_owned())];
    let mut order = account(settings, folder)
        .await?
        .new_order(&NewOrder::new(&names))
        .await?;
    answer(&mut order, domain, certificates).await?;
    if !matches!(
        order.poll_ready(&RetryPolicy::default()).await,
        Ok(OrderStatus::Ready)
    ) {
        bail!(
            "its port 443 must lead to this server ({})",
            problem(&mut order).await.unwrap_or_default()
        );
    }
    let key = order.finalize().await?;
    Ok(key + &order.poll_certificate(&RetryPolicy::default()).await?)
}
