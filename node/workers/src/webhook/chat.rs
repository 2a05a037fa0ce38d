//! Posts notices to Matrix, Discord and Slack, and keeps the chats' addresses in the vault.
//!
//! Whoever has such an address can post to the chat, so the ledger only has its host and the name
//! of the secret.

use dctrl_api::node_client::outside;
use dctrl_proto::v1::{Chat, ChatService, Refusal, RefusalCode, SiteId, Webhook};
use dctrl_proto::webhook::check_url;
use dctrl_ui::t;
use dctrl_vault::{Asker, Secret, VaultHandle};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::{Reply, WebhookClient, reply, trouble};

/// Escaping can double a text, and Discord takes 2,000 characters.
const CHARACTERS_MAX: usize = 900;
const TOKEN_BYTES_MAX: usize = 500;
/// Of a homeserver's answer to a login.
const LOGIN_BYTES_MAX: u64 = 64 << 10;

/// Where a chat's notices go.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ChatAddress {
    /// For Matrix, the id of the transaction follows it.
    url: Secret,
    /// Only for Matrix.
    token: Secret,
    /// The user name and password with which a token has yet to be fetched. They are never stored.
    #[serde(skip)]
    login: Option<(String, Secret)>,
}

fn invalid(message: String) -> Refusal {
    Refusal::rule(RefusalCode::Invalid, "form.chat", message)
}

/// What was pasted, without the spaces, quotes and invisible marks around it.
fn cleaned(typed: &str) -> &str {
    typed.trim_matches(|it: char| !it.is_ascii_graphic() || "\"'<>`".contains(it))
}

fn lasting_token(token: &str) -> Result<Secret, Refusal> {
    let is_plain = token.bytes().all(|it| it.is_ascii_graphic());
    if !is_plain || !(1..=TOKEN_BYTES_MAX).contains(&token.len()) {
        return Err(invalid(t!("chat-token-wrong")));
    }
    // Matrix Authentication Service gives these to apps such as Element, for five minutes.
    if token.starts_with("mat_") {
        return Err(invalid(t!("chat-token-expires")));
    }
    Ok(token.into())
}

fn unreachable(why: &str) -> Refusal {
    invalid(t!("chat-unreachable", why = dctrl_ui::text::recorded(why)))
}

impl ChatAddress {
    /// The address of an incoming webhook at Discord or Slack.
    ///
    /// # Errors
    /// If it is no web address.
    pub fn of_webhook(typed: &str) -> Result<Self, Refusal> {
        let url = cleaned(typed);
        check_url(url).map_err(|_| invalid(t!("chat-address-wrong")))?;
        Ok(Self {
            url: url.into(),
            token: Secret::default(),
            login: None,
        })
    }

    /// The address of a room at Matrix. `secret` is the password of `user`, or else an access token.
    ///
    /// # Errors
    /// Which of these cannot be right.
    pub fn of_room(server: &str, room: &str, user: &str, secret: &str) -> Result<Self, Refusal> {
        let [server, room, user] = [server, room, user].map(cleaned);
        let scheme = if server.contains("://") {
            ""
        } else {
            "https://"
        };
        let server = format!("{scheme}{}", server.trim_end_matches('/'));
        if check_url(&server).is_err() || server.contains('?') {
            return Err(invalid(t!("chat-homeserver-wrong")));
        }
        if !room.starts_with('!') || room.len() > 255 {
            return Err(invalid(t!("chat-room-wrong")));
        }
        let (token, login) = match user {
            "" => (lasting_token(cleaned(secret))?, None),
            user => (Secret::default(), Some((user.to_owned(), secret.into()))),
        };
        let room: String = form_urlencoded::byte_serialize(room.as_bytes()).collect();
        Ok(Self {
            url: format!("{server}/_matrix/client/v3/rooms/{room}/send/m.room.message/").into(),
            token,
            login,
        })
    }

    /// Its scheme and host, which are no secret.
    #[must_use]
    pub fn origin(&self) -> String {
        Vec::from_iter(self.url.expose().split(['/', '?']).take(3)).join("/")
    }
}

/// One line, so that nobody can add what looks like another notice. Clients and bridges that look for
/// `@room` or `@channel` themselves do not find it.
fn plain(text: &str) -> String {
    let line = Vec::from_iter(text.split_whitespace())
        .join(" ")
        .replace('@', "@\u{200b}");
    match line.char_indices().nth(CHARACTERS_MAX) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}

/// Discord reads everything as Markdown, except for a bare link.
fn without_markdown(line: &str) -> String {
    let escaped = |word: &str| {
        let is_link =
            word.starts_with("https://") && !word.contains(['<', '[', '(', '`', '*', '|']);
        let signs = word.chars().flat_map(|sign| {
            let is_markup = !is_link && "\\*_~`|<>[]#".contains(sign);
            is_markup.then_some('\\').into_iter().chain([sign])
        });
        String::from_iter(signs)
    };
    Vec::from_iter(line.split(' ').map(escaped)).join(" ")
}

fn body(service: ChatService, text: &str) -> Value {
    /// Discord shows no previews of links.
    const SUPPRESS_EMBEDS: u32 = 1 << 2;
    let line = plain(text);
    match service {
        ChatService::Discord => json!({
            "content": without_markdown(&line),
            "allowed_mentions": {"parse": []},
            "flags": SUPPRESS_EMBEDS,
        }),
        ChatService::Slack => json!({
            "text": line.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;"),
            "mrkdwn": false,
            "unfurl_links": false,
            "unfurl_media": false,
        }),
        _ => json!({"msgtype": "m.notice", "body": line, "m.mentions": {}}),
    }
}

/// The chats that this node can post to.
#[derive(Clone)]
pub struct Chats {
    /// Has their addresses.
    pub vault: VaultHandle,
    /// Makes the requests.
    pub http: WebhookClient,
}

/// Secrets below `club/` are shared for a takeover.
fn path(site_id: &SiteId, secret_id: &str) -> String {
    format!("club/chat/{site_id}/{secret_id}")
}

impl Chats {
    /// Posts a notice once. Matrix shows two with the same `id` only once.
    pub(super) async fn post(
        &self,
        address: ChatAddress,
        service: ChatService,
        id: String,
        text: &str,
    ) -> Result<Result<Reply, &'static str>, Refusal> {
        let (http, body) = (self.http.clone(), body(service, text).to_string());
        outside(move || {
            let url = address.url.expose();
            let request = match service {
                ChatService::Matrix => (http.agent(url)?.put(format!("{url}{id}"))).header(
                    "authorization",
                    format!("Bearer {}", address.token.expose()),
                ),
                // Without this, it may report success for a message that it has not saved.
                ChatService::Discord => http.agent(url)?.post(url).query("wait", "true"),
                _ => http.agent(url)?.post(url),
            };
            reply(
                request
                    .header("content-type", "application/json")
                    .send(&body),
            )
        })
        .await
    }

    /// A chat's address, if the vault is open and has it.
    pub(super) async fn address(&self, hook: &Webhook) -> Option<ChatAddress> {
        let path = path(&hook.site_id, &hook.chat.as_ref()?.secret_id);
        let found = (self.vault)
            .ask(move |kept, _| Ok(kept.vault.unsealed()?.below(&[&path]).remove(&path)));
        serde_json::from_str(found.await.ok()??.expose()).ok()
    }

    /// Exchanges the password of a Matrix account for a token. One that comes without a refresh token
    /// does not expire.
    async fn log_in(&self, address: &mut ChatAddress) -> Result<(), Refusal> {
        let Some((user, password)) = address.login.take() else {
            return Ok(());
        };
        let (api, _) = (address.url.expose().rsplit_once("/rooms/")).unwrap_or_default();
        let (http, url) = (self.http.clone(), format!("{api}/login"));
        let body = json!({
            "type": "m.login.password",
            "identifier": {"type": "m.id.user", "user": user},
            "password": password.expose(),
            "initial_device_display_name": "DCTRL",
        });
        let answer = outside(move || {
            let request = http.agent(&url)?.post(&url);
            let request = request.header("content-type", "application/json");
            let mut answer = request.send(body.to_string()).map_err(|it| trouble(&it))?;
            let body = answer.body_mut().with_config().limit(LOGIN_BYTES_MAX);
            let body = body.read_to_vec().map_err(|it| trouble(&it))?;
            Ok((answer.status().as_u16(), body))
        });
        let (code, body) = answer.await?.map_err(unreachable)?;
        let body: Value = serde_json::from_slice(&body).unwrap_or_default();
        address.token = match body["access_token"].as_str() {
            None => return Err(invalid(t!("chat-login-refused", code = code))),
            Some(_) if !body["expires_in_ms"].is_null() => {
                return Err(invalid(t!("chat-token-expires")));
            }
            Some(token) => lasting_token(token)?,
        };
        Ok(())
    }

    /// Posts a first notice, and keeps the address if the chat takes it.
    ///
    /// # Errors
    /// What is wrong with the address, in the reader's language.
    pub async fn connect(
        &self,
        site_id: &SiteId,
        service: ChatService,
        mut address: ChatAddress,
        text: &str,
    ) -> Result<Chat, Refusal> {
        if !self.http.send {
            return Err(invalid(t!("chat-node-sends-nothing")));
        }
        if !self.http.may_go(address.url.expose()) {
            return Err(invalid(t!("chat-address-blocked")));
        }
        self.log_in(&mut address).await?;
        let (secret_id, value) = (
            hex::encode(dctrl_auth::random::<8>()),
            json!(address).to_string(),
        );
        let posted = self.post(address, service, secret_id.clone(), text).await?;
        match posted.map(|it| it.code) {
            Ok(200..300) => {}
            Ok(401) if service == ChatService::Matrix => {
                return Err(invalid(t!("chat-token-refused")));
            }
            Ok(403) if service == ChatService::Matrix => {
                return Err(invalid(t!("chat-not-in-room")));
            }
            Ok(code) => return Err(invalid(t!("chat-refused", code = code))),
            Err(why) => return Err(unreachable(why)),
        }
        let path = path(site_id, &secret_id);
        let stored = (self.vault).ask(move |kept, now| {
            kept.vault
                .unsealed()?
                .put(&Asker::Node, &path, value.into(), now)
        });
        stored.await.map(|_| Chat {
            service: service.into(),
            secret_id,
        })
    }

    /// Deletes all addresses of a club's chats, except those of these webhooks.
    ///
    /// # Errors
    /// If the vault is sealed.
    pub async fn keep_only(&self, site_id: &SiteId, hooks: &[Webhook]) -> Result<(), Refusal> {
        let chats = hooks.iter().flat_map(|it| &it.chat);
        let kept = Vec::from_iter(chats.map(|it| path(site_id, &it.secret_id)));
        let folder = path(site_id, "");
        let deleted = self.vault.ask(move |it, now| {
            let vault = it.vault.unsealed()?;
            let unused = vault
                .below(&[&folder])
                .into_keys()
                .filter(|it| !kept.contains(it));
            Vec::from_iter(unused)
                .iter()
                .try_for_each(|path| vault.destroy(path, now))
        });
        deleted.await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOSTILE: &str =
        "@everyone @room <!channel> <@12> <@&34> [a](https://b.example) **c** & d\n# Open";

    #[test]
    fn a_members_text_stays_text_and_mentions_nobody() {
        let visible = |value: &Value| value.as_str().unwrap().replace('\u{200b}', "·");
        let discord = body(ChatService::Discord, HOSTILE);
        assert_eq!(discord["allowed_mentions"], json!({"parse": []}));
        assert_eq!(
            visible(&discord["content"]),
            r"@·everyone @·room \<!channel\> \<@·12\> \<@·&34\> \[a\](https://b.example) \*\*c\*\* & d \# Open"
        );
        let slack = body(ChatService::Slack, HOSTILE);
        assert_eq!(slack["mrkdwn"], false);
        assert_eq!(
            visible(&slack["text"]),
            "@·everyone @·room &lt;!channel&gt; &lt;@·12&gt; &lt;@·&amp;34&gt; [a](https://b.example) **c** &amp; d # Open"
        );
        let matrix = body(ChatService::Matrix, HOSTILE);
        assert_eq!(
            (&matrix["m.mentions"], &matrix["format"]),
            (&json!({}), &Value::Null)
        );
        assert!(!visible(&matrix["body"]).contains("@room"));
    }

    #[test]
    fn the_longest_text_fits_discord_and_a_link_still_works() {
        for sign in ["*", "😀", "@"] {
            let body = body(ChatService::Discord, &sign.repeat(4_000));
            assert!(body["content"].as_str().unwrap().encode_utf16().count() <= 2_000);
        }
        let link = "See https://wiki.example/a_b#c";
        assert_eq!(body(ChatService::Discord, link)["content"], link);
    }

    #[test]
    fn an_address_is_read_as_people_paste_it_and_only_its_host_is_public() {
        let hook =
            ChatAddress::of_webhook(" <https://discord.com/api/webhooks/1/x>\u{200b}\n").unwrap();
        assert_eq!(hook.url.expose(), "https://discord.com/api/webhooks/1/x");
        assert_eq!(hook.origin(), "https://discord.com");
        assert_eq!(
            ChatAddress::of_webhook("https://a.example?key=x")
                .unwrap()
                .origin(),
            "https://a.example"
        );
        let room =
            ChatAddress::of_room("matrix.example/", " !a/b:example ", "", "\"syt_1\"").unwrap();
        assert_eq!(
            (room.url.expose(), room.token.expose()),
            (
                "https://matrix.example/_matrix/client/v3/rooms/%21a%2Fb%3Aexample/send/m.room.message/",
                "syt_1"
            )
        );
        assert!(ChatAddress::of_room("matrix.example", "#general:example", "", "syt_1").is_err());
        assert!(ChatAddress::of_room("matrix.example", "!a:example", "", "a\r\nb: c").is_err());
    }
}
