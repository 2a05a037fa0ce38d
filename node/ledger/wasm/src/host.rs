//! The imports of the module `dctrl`.

use wasmi::{Caller, Engine, Error, Extern, Linker, StoreLimits, StoreLimitsBuilder, TrapCode};

use crate::{Ask, Fault, Outcome, World, limits};

/// Belongs to one run.
pub(crate) struct Host {
    world: World,
    /// Off-chain only.
    ask: Option<Ask>,
    asks: usize,
    pub(crate) outcome: Outcome,
    pub(crate) limits: StoreLimits,
}

type Call<'c> = Caller<'c, Host>;

impl Host {
    pub(crate) fn new(world: World, ask: Option<Ask>) -> Self {
        let limits = StoreLimitsBuilder::new()
            .memory_size(limits::MEMORY_BYTES_MAX)
            .table_elements(limits::ELEMENTS_MAX)
            .memories(1)
            .tables(1)
            .build();
        Self {
            world,
            ask,
            asks: 0,
            outcome: Outcome::default(),
            limits,
        }
    }
}

pub(crate) fn linker(engine: &Engine) -> Linker<Host> {
    let mut linker = Linker::new(engine);
    linker
        .func_wrap("dctrl", "number", number)
        .and_then(|it| it.func_wrap("dctrl", "text", text))
        .and_then(|it| it.func_wrap("dctrl", "reading", reading))
        .and_then(|it| it.func_wrap("dctrl", "recall", recall))
        .and_then(|it| it.func_wrap("dctrl", "say", say))
        .and_then(|it| it.func_wrap("dctrl", "ask", ask))
        .and_then(|it| it.func_wrap("dctrl", "remember", remember))
        .expect("each has a name of its own");
    linker
}

fn pay(call: &mut Call<'_>) -> Result<(), Error> {
    let left = call.get_fuel()?.checked_sub(limits::CALL_FUEL);
    call.set_fuel(left.ok_or(TrapCode::OutOfFuel)?)
}

fn require(holds: bool) -> Result<(), Error> {
    if holds {
        Ok(())
    } else {
        Err(Error::host(Fault::Call))
    }
}

fn memory(call: &Call<'_>) -> Result<wasmi::Memory, Error> {
    call.get_export("memory")
        .and_then(Extern::into_memory)
        .ok_or_else(|| Error::host(Fault::Call))
}

/// One line of UTF-8.
fn read(call: &mut Call<'_>, at: u32, length: u32, bytes_max: usize) -> Result<String, Error> {
    pay(call)?;
    require(length as usize <= bytes_max)?;
    let mut bytes = vec![0; length as usize];
    memory(call)?
        .read(&*call, at as usize, &mut bytes)
        .map_err(|_| TrapCode::MemoryOutOfBounds)?;
    let line = String::from_utf8(bytes)
        .ok()
        .filter(|it| !it.contains(char::is_control));
    line.ok_or_else(|| Error::host(Fault::Call))
}

/// As much as there is room for; the answer is the whole length.
fn write(call: &mut Call<'_>, at: u32, room: u32, bytes: &[u8]) -> Result<i32, Error> {
    let part = &bytes[..bytes.len().min(room as usize)];
    memory(call)?
        .write(call, at as usize, part)
        .map_err(|_| TrapCode::MemoryOutOfBounds)?;
    Ok(i32::try_from(bytes.len()).unwrap_or(i32::MAX))
}

fn number(mut call: Call<'_>, which: i32) -> Result<i64, Error> {
    pay(&mut call)?;
    let mut all = call.data().world.numbers.iter();
    Ok(all
        .find(|(name, _)| **name as i32 == which)
        .map_or(0, |(_, value)| *value))
}

fn text(mut call: Call<'_>, which: i32, at: u32, room: u32) -> Result<i32, Error> {
    pay(&mut call)?;
    let mut all = call.data().world.texts.iter();
    let text = all
        .find(|(name, _)| **name as i32 == which)
        .map(|(_, text)| text.clone());
    write(&mut call, at, room, text.unwrap_or_default().as_bytes())
}

fn reading(mut call: Call<'_>, at: u32, length: u32, otherwise: i64) -> Result<i64, Error> {
    let name = read(&mut call, at, length, limits::NAME_BYTES_MAX)?;
    Ok(*call.data().world.readings.get(&name).unwrap_or(&otherwise))
}

fn recall(mut call: Call<'_>, at: u32, length: u32, otherwise: i64) -> Result<i64, Error> {
    let name = read(&mut call, at, length, limits::NAME_BYTES_MAX)?;
    Ok(*call.data().world.memos.get(&name).unwrap_or(&otherwise))
}

fn say(mut call: Call<'_>, at: u32, length: u32) -> Result<(), Error> {
    call.data_mut().outcome.words = read(&mut call, at, length, limits::WORDS_BYTES_MAX)?;
    Ok(())
}

fn ask(mut call: Call<'_>, url: u32, length: u32, at: u32, room: u32) -> Result<i32, Error> {
    let url = read(&mut call, url, length, limits::URL_BYTES_MAX)?;
    let host = call.data_mut();
    host.asks += 1;
    require(host.ask.is_some() && host.asks <= limits::ASKS_MAX)?;
    match host.ask.as_mut().and_then(|ask| ask(&url)) {
        Some(answer) => write(&mut call, at, room, &answer),
        None => Ok(-1),
    }
}

fn remember(mut call: Call<'_>, at: u32, length: u32, value: i64) -> Result<(), Error> {
    let name = read(&mut call, at, length, limits::NAME_BYTES_MAX)?;
    let host = call.data_mut();
    host.outcome.memos.insert(name, value);
    require(host.ask.is_some() && host.outcome.memos.len() <= limits::MEMOS_MAX)
}
