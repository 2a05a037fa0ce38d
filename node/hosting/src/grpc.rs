//! The service of `local.proto`, a method each.

use dctrl_api::Who;
use dctrl_ledger::query;
use dctrl_proto::{
    status::to_status,
    v1::{
        AddonName, ConsoleInput, ExecReply, ExecRequest, FileName, FilePiece, FilePut, LogPage,
        LogRequest, Piece, Refusal, RefusalCode, ReleaseName, Text, local_server::Local,
    },
};
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Request, Response, Status, Streaming};

use crate::{Hosting, PIECE_BYTES, addons::of_runtime, blocking, disk, log, refused};

const LOG_LINES: u32 = 500;
/// The scope of what belongs to no topic.
const EVERYTHING: &str = "";

type Answer<T> = Result<Response<T>, Status>;
type Pieces = ReceiverStream<Result<Piece, Status>>;

fn answer<T>(result: Result<T, Refusal>) -> Answer<T> {
    result
        .map(Response::new)
        .map_err(|refusal| to_status(&refusal))
}

fn text(result: Result<String, Refusal>) -> Answer<Text> {
    answer(result.map(|text| Text { text }))
}

impl Hosting {
    async fn asked<R>(&self, topics: &str, request: Request<R>) -> Result<(Who, R), Status> {
        let (shown, _, asked) = request.into_parts();
        let who = self.parts.service.who(&shown, "", topics).await;
        Ok((who.map_err(|refusal| to_status(&refusal))?, asked))
    }
}

#[tonic::async_trait]
impl Local for Hosting {
    type DownloadStream = Pieces;
    type ConsoleStream = Pieces;

    async fn upload(&self, request: Request<Streaming<FilePiece>>) -> Answer<FilePut> {
        let (who, pieces) = self.asked("file", request).await?;
        answer(self.take(&who, pieces).await)
    }

    async fn download(&self, request: Request<FileName>) -> Answer<Pieces> {
        let (who, name) = self.asked("file", request).await?;
        let (file, blob) = answer(self.open_file(who, name).await)?.into_inner();
        let (shelf, (pieces, stream)) = (self.parts.shelf.clone(), mpsc::channel(1));
        tokio::spawn(async move {
            // Small ones: a reader who stalls holds few bytes.
            const BYTES: usize = PIECE_BYTES / 16;
            for offset in (0..file.bytes).step_by(BYTES) {
                let shelf = shelf.clone();
                let piece = blocking(move || blob.piece(&shelf, offset, BYTES).map_err(disk)).await;
                if pieces
                    .send(
                        piece
                            .map(|bytes| Piece { bytes })
                            .map_err(|it| to_status(&it)),
                    )
                    .await
                    .is_err()
                {
                    return;
                }
            }
        });
        Ok(Response::new(ReceiverStream::new(stream)))
    }

    async fn get_addon_log(&self, request: Request<AddonName>) -> Answer<Text> {
        let (who, name) = self.asked("addon", request).await?;
        let name = answer(self.managed(&who, name).await)?.into_inner();
        let log = self
            .parts
            .runtimes
            .log(&name, LOG_LINES)
            .await
            .map_err(of_runtime);
        text(log.map(|log| dctrl_telemetry::redact(&log).into_owned()))
    }

    async fn exec(&self, request: Request<ExecRequest>) -> Answer<ExecReply> {
        let (shown, _, ExecRequest { addon, command }) = request.into_parts();
        let executed = async {
            let (who, name) = self
                .at_shell(&shown, addon.unwrap_or_default(), &command)
                .await?;
            tracing::info!(
                addon = name,
                by = who.caller.principal,
                program = command.first(),
                "a command is run"
            );
            self.parts
                .runtimes
                .exec(&name, command)
                .await
                .map_err(of_runtime)
        };
        answer(executed.await.map(|it| ExecReply {
            code: it.code,
            output: it.output,
            cut: it.cut,
        }))
    }

    async fn console(&self, request: Request<Streaming<ConsoleInput>>) -> Answer<Pieces> {
        let (shown, _, typed) = request.into_parts();
        answer(self.attach(&shown, typed).await.map(ReceiverStream::new))
    }

    async fn open_addon(&self, request: Request<AddonName>) -> Answer<Text> {
        let (shown, _, name) = request.into_parts();
        let who = answer(self.vouching(&shown, &name, &["/".to_owned()]).await)?.into_inner();
        let addon = answer(self.addon(who.reader, name).await)?.into_inner();
        let link = self
            .addon_link(&(who.key.unwrap_or_default(), who.session), &addon)
            .await;
        text(link.ok_or_else(|| {
            refused(
                RefusalCode::Precond,
                "addon.pages",
                "Its release has no pages.",
            )
        }))
    }

    async fn get_build_log(&self, request: Request<ReleaseName>) -> Answer<Text> {
        let (who, name) = self.asked("release", request).await?;
        text(
            self.parts
                .service
                .read_state(move |state| query::build_log(state, &who.reader, &name))
                .await,
        )
    }

    async fn get_log(&self, request: Request<LogRequest>) -> Answer<LogPage> {
        let (who, asked) = self.asked(EVERYTHING, request).await?;
        answer(self.search(&who, asked).await)
    }

    async fn add_log(&self, request: Request<LogPage>) -> Answer<Text> {
        let (who, page) = self.asked(EVERYTHING, request).await?;
        answer(self.handed_in.take(&who, &page))?;
        text(blocking(move || log::add(&who, page.lines).map(|()| who.caller.principal)).await)
    }
}

#[cfg(test)]
mod tests;
