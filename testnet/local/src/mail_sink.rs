//! A mail server that delivers nothing.

use std::io;

use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
    net::{TcpListener, TcpStream},
};

/// What a server says when it has taken an email.
pub const ACCEPTED: &str = "250 ok";

/// Calls `keep` with the recipient and the whole message of each email. It returns the reply.
pub async fn serve(
    listener: TcpListener,
    keep: impl Fn(&str, &str) -> &'static str + Clone + Send + 'static,
) {
    while let Ok((stream, _)) = listener.accept().await {
        tokio::spawn(receive(stream, keep.clone()));
    }
}

/// Speaks as much SMTP as a sender needs.
async fn receive(stream: TcpStream, keep: impl Fn(&str, &str) -> &'static str) -> io::Result<()> {
    let (reader, mut writer) = stream.into_split();
    let (mut lines, mut to) = (BufReader::new(reader).lines(), String::new());
    writer.write_all(b"220 localhost\r\n").await?;
    while let Some(command) = lines.next_line().await? {
        if let Some(address) = command.strip_prefix("RCPT TO:") {
            address.trim_matches(['<', '>']).clone_into(&mut to);
        } else if command == "DATA" {
            writer.write_all(b"354 go ahead\r\n").await?;
            let mut raw = String::new();
            loop {
                // An email that is cut off was not sent, and its sender will try again.
                let line = lines
                    .next_line()
                    .await?
                    .ok_or(io::ErrorKind::UnexpectedEof)?;
                if line == "." {
                    break;
                }
                raw += line.strip_prefix('.').unwrap_or(&line);
                raw += "\r\n";
            }
            writer
                .write_all(format!("{}\r\n", keep(&to, &raw)).as_bytes())
                .await?;
            continue;
        } else if command == "QUIT" {
            return writer.write_all(b"221 bye\r\n").await;
        }
        writer.write_all(b"250 ok\r\n").await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use super::*;

    #[tokio::test]
    async fn an_email_that_is_cut_off_is_not_kept() -> io::Result<()> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let mut sender = TcpStream::connect(listener.local_addr()?).await?;
        sender
            .write_all(b"DATA\r\nwhole\r\n.\r\nDATA\r\nSubj")
            .await?;
        sender.shutdown().await?;
        let kept = RefCell::new(Vec::new());
        let keep = |_: &str, raw: &str| {
            kept.borrow_mut().push(raw.to_owned());
            ACCEPTED
        };
        let _ = receive(listener.accept().await?.0, keep).await;
        assert_eq!(kept.into_inner(), ["whole\r\n"]);
        Ok(())
    }
}
