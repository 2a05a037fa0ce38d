//! One connection to the database, on which nothing waits for ever.

use std::{error::Error as _, future::poll_fn, io, iter, time::Duration};

use thiserror::Error;
use tokio::{task::AbortHandle, time::timeout};
use tokio_postgres::{
    Client,
    error::{DbError, SqlState},
};

use super::{
    Database, SinkError,
    cursors::Position,
    tables::{Row, Table, Value},
};

/// For connecting, and for each statement.
const TIMEOUT: Duration = Duration::from_secs(10);
/// A little less, so that the server does not go on with what nobody waits for.
const SERVER_TIMEOUT: &str = "SET statement_timeout = 9000";
/// Classes of SQLSTATE that blame a row: its data, a constraint, a limit, a trigger.
const ROW_CLASSES: [&str; 4] = ["22", "23", "54", "P0"];

/// Why nothing is written at present.
#[derive(Debug, Error)]
pub(super) enum Trouble {
    #[error(transparent)]
    Settings(#[from] SinkError),
    #[error("{}", explained(.0))]
    Database(#[from] tokio_postgres::Error),
    #[error("the database did not answer within {} seconds", TIMEOUT.as_secs())]
    Slow,
    #[error("the database has closed the connection")]
    Closed,
    #[error("{0} cannot be read: {1}")]
    Source(&'static str, io::Error),
}

impl Trouble {
    fn said(&self) -> Option<&DbError> {
        match self {
            Self::Database(error) => error.as_db_error(),
            _ => None,
        }
    }

    /// The code of an error that the same row would meet again, and another not.
    pub(super) fn of_row(&self) -> Option<&SqlState> {
        let code = self.said()?.code();
        ROW_CLASSES
            .iter()
            .any(|it| code.code().starts_with(it))
            .then_some(code)
    }
}

fn explained(error: &tokio_postgres::Error) -> String {
    if let Some(said) = error.as_db_error() {
        return format!("the database says: {}", said.message());
    }
    let cause = error.source().map(|cause| format!(": {cause}"));
    format!(
        "the database cannot be reached: {error}{}",
        cause.unwrap_or_default()
    )
}

pub(super) struct Link {
    client: Client,
    node: Value,
    connection: AbortHandle,
}

impl Link {
    pub(super) async fn open(database: &Database, node: &str) -> Result<Self, Trouble> {
        let (config, tls) = database.prepare()?;
        let (client, mut connection) = in_time(config.connect(tls)).await?;
        // Awaited as it is, it would log each notice of the server.
        let task = tokio::spawn(async move {
            while let Some(Ok(_)) = poll_fn(|context| connection.poll_message(context)).await {}
        });
        let link = Self {
            client,
            node: Value::name(node),
            connection: task.abort_handle(),
        };
        link.if_possible(SERVER_TIMEOUT).await?;
        Ok(link)
    }

    pub(super) fn is_closed(&self) -> bool {
        self.client.is_closed()
    }

    /// Where this node's rows end. The table is made only where it is missing, so that the
    /// rights to select and insert are enough.
    pub(super) async fn last(&self, table: &Table) -> Result<Position, Trouble> {
        match self.ask_last(table).await {
            Err(trouble) if trouble.said().is_some() => {
                let made = self.run(&table.create(&self.server().await?)).await;
                self.if_possible(&table.index()).await?;
                // Another node may have made it at the same time.
                self.ask_last(table)
                    .await
                    .map_err(|it| made.err().unwrap_or(it))
            }
            found => found,
        }
    }

    /// What the database says its version is.
    async fn server(&self) -> Result<String, Trouble> {
        let rows = in_time(self.client.query_typed("SELECT version()", &[])).await?;
        Ok(rows
            .first()
            .and_then(|row| row.try_get(0).ok())
            .unwrap_or_default())
    }

    async fn ask_last(&self, table: &Table) -> Result<Position, Trouble> {
        let rows = in_time(
            self.client
                .query_typed(&table.last(), &[self.node.parameter()]),
        )
        .await?;
        let Some(row) = rows.first() else {
            return Ok((0, 0));
        };
        let major: i64 = row.try_get(0)?;
        let minor: i64 = if row.len() > 1 { row.try_get(1)? } else { 0 };
        Ok((major.try_into().unwrap_or(0), minor.try_into().unwrap_or(0)))
    }

    /// All or none. In a transaction, so that an insert that was given up does not land later.
    pub(super) async fn insert(&self, table: &Table, rows: &[Row]) -> Result<(), Trouble> {
        let mut parameters = Vec::new();
        for row in rows {
            parameters.extend(
                iter::once(&self.node)
                    .chain(&row.values)
                    .map(Value::parameter),
            );
        }
        self.run("BEGIN").await?;
        match in_time(
            self.client
                .execute_typed(&table.insert(rows.len()), &parameters),
        )
        .await
        {
            Ok(_) => self.run("COMMIT").await,
            Err(trouble) if trouble.of_row().is_some() => {
                self.run("ROLLBACK").await.and(Err(trouble))
            }
            Err(trouble) => Err(trouble),
        }
    }

    async fn run(&self, statement: &str) -> Result<(), Trouble> {
        in_time(self.client.batch_execute(statement)).await
    }

    /// For what helps, but not each database knows or allows.
    async fn if_possible(&self, statement: &str) -> Result<(), Trouble> {
        match self.run(statement).await {
            Err(trouble) if trouble.said().is_none() => Err(trouble),
            _ => Ok(()),
        }
    }
}

impl Drop for Link {
    fn drop(&mut self) {
        self.connection.abort();
    }
}

async fn in_time<T>(
    work: impl Future<Output = Result<T, tokio_postgres::Error>>,
) -> Result<T, Trouble> {
    Ok(timeout(TIMEOUT, work).await.map_err(|_| Trouble::Slow)??)
}
