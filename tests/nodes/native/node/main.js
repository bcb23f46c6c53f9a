// A server around raft.js, with UDP and one file. Usage: node main.js ID NODES
"use strict";

const dgram = require("dgram");
const fs = require("fs");
const glue = require("./glue.js");
const { Raft } = require("./raft.js");

/** @param {string} path */
function sync(path) {
  const file = fs.openSync(path, "r");
  fs.fsyncSync(file);
  fs.closeSync(file);
}

/**
 * Replaces the state file atomically: a crash leaves either the old file or the new one.
 * @param {string} text
 */
function save(text) {
  fs.writeFileSync("state.new", text);
  sync("state.new");
  fs.renameSync("state.new", "state");
  sync(".");
}

const [id, nodes] = process.argv.slice(2).map(Number);
let saved = fs.existsSync("state")
  ? fs.readFileSync("state", "utf8")
  : JSON.stringify({ term: 0, vote: 0, log: [{ term: 0, command: "" }] });
save(saved); // the last process may have ended before its sync
const raft = new Raft(id, nodes, JSON.parse(saved));
const socket = dgram.createSocket("udp4");
let timer = setTimeout(step);

/** Runs the timers, saves the state if it has changed, and only then sends the outbox. */
function step() {
  raft.tick();
  const stored = raft.stored();
  if (stored !== saved) save((saved = stored));
  for (const message of raft.outbox.splice(0)) {
    // an error is a loss
    socket.send(JSON.stringify(message), 7000 + message.to, "127.0.0.1", () => {});
  }
  clearTimeout(timer);
  timer = setTimeout(step, Math.ceil(raft.deadline - performance.now()));
}

socket.on("message", (/** @type {Uint8Array} */ bytes) => {
  raft.receive(JSON.parse(bytes.toString()));
  step();
});
socket.bind(7000 + id, "127.0.0.1");
glue.serve(raft);
