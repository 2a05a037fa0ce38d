//! `dctrl email`

mod bounce;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use dctrl_host::clock::now_ms;
use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use dctrl_email_templates as templates;
use dctrl_proto::v1::{
    Club, ClubReply, MailChoose, MailKind, MailNews, MailResend, MailTemplate, MailTemplateSet,
    MemberId, SiteId,
};

use crate::context::Context;
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit, submit_and_show};
use crate::{clubs, sheets};

/// Mail to members.
#[derive(Debug, Subcommand)]
pub enum MailCommand {
    /// Show an email template, or replace it with the club's own
    Template {
        /// The club's site
        site_id: SiteId,
        /// The kind of email
        #[arg(value_parser = kind(), ignore_case = true)]
        kind: MailKind,
        /// A file with the subject on its first line, followed by the text
        file: Option<PathBuf>,
        /// Restore the standard template
        #[arg(long, conflicts_with = "file")]
        reset: bool,
        /// Whether to only look at it.
        #[command(flatten)]
        how: How,
    },
    /// Email a club's members, filling in {name}, {club} and {link}
    News {
        /// The club's site
        site_id: SiteId,
        /// A file with the subject on its first line, followed by the text
        file: PathBuf,
        /// Send only to this group
        #[arg(long)]
        group: Option<String>,
        /// Whether to only look at it.
        #[command(flatten)]
        how: How,
    },
    /// Read a bounced email, and stop sending to the address that failed
    Bounce {
        /// A file with the whole email, or - for standard input
        file: PathBuf,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Retry a club's failed or deferred emails now
    Resend {
        /// The club's site
        site_id: SiteId,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Receive only essential emails
    OptOut {
        /// The member's id [default: your own]
        member_id: Option<MemberId>,
        /// Receive all emails again
        #[arg(long)]
        undo: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// Whether to do it.
#[derive(Args, Debug)]
pub struct How {
    /// Only show the email as a member would see it
    #[arg(long)]
    preview: bool,
    /// Print the preview as HTML
    #[arg(long, requires = "preview")]
    html: bool,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

fn kind() -> impl TypedValueParser<Value = MailKind> {
    let names = PossibleValuesParser::new([
        "invoice", "reminder", "warning", "locked", "receipt", "reopened",
    ]);
    names.map(|name| {
        MailKind::from_str_name(&format!("MAIL_KIND_{}", name.to_uppercase())).unwrap_or_default()
    })
}

fn read(file: &Path, kind: MailKind, club: &Club) -> Result<MailTemplate, Failure> {
    let all = sheets::read(file, dctrl_import::text)?;
    let (first, text) = all.trim().split_once('\n').unwrap_or((all.trim(), ""));
    let subject = first
        .split_once(':')
        .filter(|(name, _)| name.eq_ignore_ascii_case("subject"))
        .map_or(first, |(_, rest)| rest);
    let template = MailTemplate {
        kind: kind.into(),
        subject: subject.trim().to_owned(),
        text: text.trim().to_owned(),
    };
    template
        .without_fields(club)
        .check_placeholders()
        .map_err(Failure::Refused)?;
    Ok(template)
}

pub(crate) async fn run(context: &mut Context, command: MailCommand) -> Result<(), Failure> {
    match command {
        MailCommand::Template {
            site_id,
            kind,
            file,
            reset,
            how,
        } => template(context, site_id, kind, file, reset, how).await,
        MailCommand::News {
            site_id,
            file,
            group,
            how,
        } => {
            news(
                context,
                site_id,
                &file,
                group.unwrap_or_default().to_lowercase(),
                how,
            )
            .await
        }
        MailCommand::Bounce { file, submit } => bounce::run(context, &file, &submit).await,
        MailCommand::Resend { site_id, submit } => {
            submit_and_show(
                context,
                &submit,
                &MailResend {
                    site_id,
                    mail_id: 0,
                },
            )
            .await
        }
        MailCommand::OptOut {
            member_id,
            undo,
            submit,
        } => {
            let member_id = clubs::id_or_own(context, member_id).await?;
            let action = MailChoose {
                member_id,
                only_essential: !undo,
            };
            submit_and_show(context, &submit, &action).await
        }
    }
}

async fn template(
    context: &mut Context,
    site_id: SiteId,
    kind: MailKind,
    file: Option<PathBuf>,
    reset: bool,
    how: How,
) -> Result<(), Failure> {
    let (club, reply) = clubs::club(context, &site_id, &[]).await?;
    let new = file.map(|file| read(&file, kind, &club)).transpose()?;
    if !how.preview && (reset || new.is_some()) {
        let template = new.or(Some(MailTemplate {
            kind: kind.into(),
            ..MailTemplate::default()
        }));
        return submit_and_show(context, &how.submit, &MailTemplateSet { site_id, template }).await;
    }
    let own = reply
        .templates
        .iter()
        .find(|one| one.kind() == kind && !reset)
        .cloned();
    let template = new.or(own).unwrap_or_else(|| templates::standard(kind));
    if how.preview {
        return preview(context, reply, &template, how.html);
    }
    eprintln!("it may name {{{}}}", kind.placeholders().join("}, {"));
    context.out.show(&template, |it| {
        format!("Subject: {}\n\n{}\n", it.subject, it.text)
    })
}

async fn news(
    context: &mut Context,
    site_id: SiteId,
    file: &Path,
    group: String,
    how: How,
) -> Result<(), Failure> {
    let (club, _) = clubs::club(context, &site_id, &[]).await?;
    let template = read(file, MailKind::News, &club)?;
    if how.preview {
        let mut all = clubs::everybody(context, &site_id, false).await?;
        all.retain(|view| {
            view.membership.iter().any(|one| {
                one.standing().runs() && (group.is_empty() || one.groups().contains(&group))
            })
        });
        let readers = all
            .iter()
            .filter(|view| view.person.iter().any(|one| one.gets(MailKind::News)))
            .count();
        eprintln!("it would go to {readers} of {} members", all.len());
        let (_, reply) = clubs::club(context, &site_id, &[]).await?;
        return preview(context, reply, &template, how.html);
    }
    let MailTemplate { subject, text, .. } = template;
    let outcome = submit(
        context,
        &how.submit,
        &MailNews {
            site_id,
            group,
            subject,
            text,
        },
    )
    .await?;
    context.out.answer(&outcome, |it| match &it.reply.receipt {
        Some(receipt) => format!("it goes to {} members\n", receipt.subject),
        None => crate::submit::describe("mail.news", it),
    })
}

/// With a member and an invoice that are made up.
fn preview(
    context: &mut Context,
    reply: ClubReply,
    template: &MailTemplate,
    html: bool,
) -> Result<(), Failure> {
    context.out.show(
        &templates::example(&reply, template, now_ms()),
        |it| match html {
            true => format!("{}\n", it.html),
            false => format!("Subject: {}\n\n{}", it.subject, it.text),
        },
    )
}
