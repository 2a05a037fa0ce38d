#!/usr/bin/env bash
# SPDX-License-Identifier: MPL-2.0
#
# All of DCTRL's changes to libzmq 4.3.5. Like libzmq, this file is under the Mozilla Public License
# 2.0 (https://mozilla.org/MPL/2.0/). Issue numbers are those of https://github.com/zeromq/libzmq.
#
# Usage: amend.sh FOLDER, where FOLDER is a copy of libzmq's `src`.
set -euo pipefail
cd "$1"

# amend FILE OLD NEW replaces the only occurrence of OLD. In NEW, @ stands for OLD.
amend() {
    local text new=${3/@/"$2"}
    text=$(<"$1")
    if [[ $text != *"$2"* || $text == *"$2"*"$2"* ]]; then
        echo "error: our change to libzmq's $1 no longer applies." >&2
        echo "Adapt or remove it in tools/zeromq/amend.sh. It expects exactly one: $2" >&2
        exit 1
    fi
    printf '%s\n' "${text/"$2"/"$new"}" >"$1"
}

# Issue 4364: a connection is reset while its receive queue is full. Sending or answering a
# heartbeat then fails the assertion `!_io_error`. There is nobody left to write to.
amend stream_engine_base.cpp $'::out_event ()\n{' '@
    if (_io_error)
        return;'

# Issues 2163 and 3663: every 100th call of `recv` handles commands, which can end a pipe between
# two parts of a message and fail the assertion `!_more`. They can wait for the last part.
amend socket_base.cpp '++_ticks == inbound_poll_rate' '++_ticks >= inbound_poll_rate && !_rcvmore'

# Issue 3442: a peer leaves in the middle of a message just after `unbind`. `clean_pipes` then
# insists on reading the rest from a pipe that is closing.
amend session_base.cpp 'rc = pull_msg (&msg);' '@
        if (rc != 0) {
            _incomplete_in = false;
            break;
        }'

# We know of no issue for this one. A message can have any number of parts, and ZMQ_MAXMSGSIZE counts
# each alone. Now it counts the whole message, which has 128 parts at most. An XPUB keeps what it
# receives, so there the count covers the whole connection: 2,048 subscriptions, and 96 KiB.
amend session_base.hpp 'bool _incomplete_in;' '@
    int _parts_in = 0;
    uint64_t _bytes_in = 0;'
amend session_base.cpp 'if (_pipe && _pipe->write (msg_)) {' '
    const bool is_xpub = options.type == ZMQ_XPUB;
    const bool goes_on = is_xpub || (msg_->flags () & msg_t::more);
    const uint64_t bytes = _bytes_in + msg_->size ();
    const uint64_t bytes_max = is_xpub ? 96 * 1024 : options.maxmsgsize;
    if (_parts_in >= (is_xpub ? 2048 : 128) || bytes > bytes_max) {
        errno = EMSGSIZE;
        return -1;
    }
    @
        _parts_in = goes_on ? _parts_in + 1 : 0;
        _bytes_in = goes_on ? bytes : 0;'
amend session_base.cpp 'while (_incomplete_in) {' '_parts_in = 0;
    _bytes_in = 0;
    @'

# Nor for this one. An XPUB queues subscriptions for the application without a limit. A subscriber
# that finds 65,536 waiting is now cut off, and subscribes again when it has reconnected.
amend xpub.cpp 'while (pipe_->read (&msg)) {' '@
        if (_pending_data.size () >= 65536) {
            msg.close ();
            _more_recv = false;
            pipe_->terminate (false);
            return;
        }'
