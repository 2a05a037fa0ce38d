//! Any method over REST, at the path that the node's own description names.

use std::io::{BufRead, BufReader};

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_testnet::web;
use serde_json::Value;

use super::{Question, Said};

fn path(paths: &Value, question: &Question<'_>) -> Result<String> {
    let mut all = paths.as_object().context("no paths")?.iter();
    let (path, _) = all
        .find(|(_, it)| it["get"]["operationId"] == question.method)
        .context("no such operation")?;
    let (mut path, mut query) = (path[1..].to_owned(), String::new());
    for (name, value) in question.request.as_object().context("no request")? {
        for one in value
            .as_array()
            .map_or(std::slice::from_ref(value), Vec::as_slice)
        {
            let (placeholder, text) = (
                format!("{{{name}}}"),
                one.as_str().map_or_else(|| one.to_string(), str::to_owned),
            );
            if path.contains(&placeholder) {
                path = path.replace(&placeholder, &text);
            } else {
                query += &format!("&{name}={text}");
            }
        }
    }
    Ok(path + &query.replacen('&', "?", 1))
}

pub(super) fn ask(root: &str, paths: &Value, question: &Question<'_>) -> Result<Said> {
    let token = question.token.map(|token| ("authorization", token));
    let mut all = paths.as_object().context("no paths")?.iter();
    let posted = all.find(|(_, it)| it["post"]["operationId"] == question.method);
    let (status, body) = if let Some((path, _)) = posted {
        let headers: Vec<_> = token
            .into_iter()
            .chain([("content-type", "application/json")])
            .collect();
        web::stream(
            "POST",
            &format!("{root}{}", &path[1..]),
            &headers,
            &question.request.to_string(),
        )?
    } else {
        web::stream(
            "GET",
            &format!("{root}{}", path(paths, question)?),
            token.as_slice(),
            "",
        )?
    };
    if status == 200 && question.streams() {
        let lines = BufReader::new(body).lines().map_while(Result::ok);
        let events = lines
            .filter_map(|line| serde_json::from_str::<Value>(line.strip_prefix("data:")?).ok());
        let reply = |event: Value| {
            if question.method == "Follow" {
                event["frame"].clone()
            } else {
                event
            }
        };
        return Ok(Ok(events.map(reply).take(question.most).collect()));
    }
    let said: Value = serde_json::from_str(&std::io::read_to_string(body)?)?;
    let code = said["code"].as_str().and_then(RefusalCode::from_str_name);
    ensure!(code.is_none() == (status == 200), "{status}: {said}");
    let text = |name: &str| said[name].as_str().unwrap_or_default();
    Ok(match code {
        Some(code) => Err(Refusal {
            reason: text("reason").to_owned(),
            arguments: serde_json::from_value::<Option<_>>(said["arguments"].clone())?
                .unwrap_or_default(),
            ..Refusal::field(code, text("rule"), text("field"), text("detail"))
        }),
        None => Ok(vec![said]),
    })
}
