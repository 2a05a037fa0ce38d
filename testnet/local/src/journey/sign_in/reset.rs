//! A forgotten password.

use anyhow::{Context, Result};

use super::{Browser, Mailbox, confirm};

/// A link by email and a recovery code give a new password.
pub(super) async fn forget(
    phone: &Browser<'_>,
    home: &str,
    id: &str,
    code: &str,
    mailbox: &mut Mailbox,
) -> Result<()> {
    const NEW: &str = "noch eine Dose";
    phone.open(&format!("{home}sign-in")).await?;
    phone.check_page("sign-in-password").await?;
    phone.touch("#forgot").await?;
    phone.read("#send").await?;
    phone.write("[name=address]", id).await?;
    phone.check_page("sign-in-forgot").await?;
    phone.touch("#send").await?;
    let mail = mailbox.next("A new password").await?;
    phone
        .open(
            mail.lines()
                .find(|line| line.starts_with(home))
                .context("a mail without a link")?,
        )
        .await?;
    phone.write("[name=password]", NEW).await?;
    phone.check_page("sign-in-reset").await?;
    confirm(phone, "code", code).await?;
    phone.touch("[href='/sign-in']").await?;
    phone.write("[name=address]", id).await?;
    phone.write("[name=password]", NEW).await?;
    phone.touch("#sign-in").await?;
    phone.read("#confirm").await?;
    phone.check_page("sign-in-code").await
}
