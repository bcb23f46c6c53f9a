// A test Raft in JavaScript, after Figure 2 of the paper. main.js does its I/O.
"use strict";

const HEARTBEAT_MS = 40;
const MAX_ENTRIES = 32;

/**
 * @typedef {{term: number, command: string}} Entry
 * @typedef {{term: number, vote: number, log: Entry[]}} Stored
 * @typedef {{kind: "vote", index: number, lastTerm: number}
 *   | {kind: "append", index: number, lastTerm: number, commit: number, entries: Entry[]}
 *   | {kind: "matches" | "lacks", index: number}
 *   | {kind: "granted" | "stale"}} Body
 * @typedef {Body & {from: number, to: number, term: number}} Message
 */

const electionDeadline = () => performance.now() + 150 + 150 * Math.random();

class Raft {
  /** @param {number} id @param {number} nodes @param {Stored} stored */
  constructor(id, nodes, { term, vote, log }) {
    this.id = id;
    this.peers = Array.from({ length: nodes }, (_, n) => n + 1).filter((node) => node !== id);
    this.role = "follower";
    this.term = term;
    this.vote = vote;
    this.log = log; // the first entry is a placeholder
    this.commit = 0;
    this.deadline = electionDeadline();
    /** @type {Set<number>} */ this.voters = new Set();
    /** @type {number[]} */ this.next = [];
    /** @type {number[]} */ this.matched = [];
    /** @type {Message[]} */ this.outbox = [];
  }

  /** Returns what has to be durable before the outbox is sent. */
  stored() {
    return JSON.stringify({ term: this.term, vote: this.vote, log: this.log });
  }

  /**
   * Appends a command if this node leads. The entry is sent with the next heartbeat.
   * @param {string} command
   */
  propose(command) {
    if (this.role === "leader") this.log.push({ term: this.term, command });
  }

  tick() {
    if (performance.now() < this.deadline) return;
    if (this.role === "leader") {
      this.deadline = performance.now() + HEARTBEAT_MS;
      for (const peer of this.peers) this.replicate(peer);
      return;
    }
    [this.role, this.term, this.vote] = ["candidate", this.term + 1, this.id];
    this.voters.clear();
    this.deadline = electionDeadline();
    const index = this.log.length - 1;
    for (const peer of this.peers) this.send(peer, { kind: "vote", index, lastTerm: this.log[index].term });
  }

  /** @param {Message} message */
  receive(message) {
    const { from, term } = message;
    if (term > this.term) {
      if (this.role === "leader") this.deadline = electionDeadline();
      [this.role, this.term, this.vote] = ["follower", term, 0];
    }
    if (term < this.term) {
      if (message.kind === "vote" || message.kind === "append") this.send(from, { kind: "stale" });
    } else if (message.kind === "vote") {
      this.consider(from, message.index, message.lastTerm);
    } else if (message.kind === "granted" && this.role === "candidate") {
      this.count(from);
    } else if (message.kind === "append") {
      this.append(message);
    } else if (message.kind === "matches" && this.role === "leader") {
      this.advance(from, message.index);
    } else if (message.kind === "lacks" && this.role === "leader") {
      this.next[from] = Math.max(message.index, this.matched[from]) + 1;
    }
  }

  /** @param {number} to @param {Body} body */
  send(to, body) {
    this.outbox.push({ ...body, from: this.id, to, term: this.term });
  }

  /**
   * Returns whether `count` peers and this node together are a majority.
   * @param {number} count
   */
  suffice(count) {
    return 2 * (count + 1) > this.peers.length + 1;
  }

  /** @param {number} candidate @param {number} index @param {number} lastTerm */
  consider(candidate, index, lastTerm) {
    const last = this.log.length - 1;
    const isBehind = (lastTerm - this.log[last].term || index - last) < 0;
    if (isBehind || (this.vote !== 0 && this.vote !== candidate)) return;
    this.vote = candidate;
    this.deadline = electionDeadline();
    this.send(candidate, { kind: "granted" });
  }

  /** @param {number} voter */
  count(voter) {
    if (!this.suffice(this.voters.add(voter).size)) return;
    this.role = "leader";
    for (const peer of this.peers) [this.next[peer], this.matched[peer]] = [this.log.length, 0];
    this.deadline = 0;
    this.propose(""); // commits the entries of earlier terms
  }

  /** @param {number} peer */
  replicate(peer) {
    const index = this.next[peer] - 1;
    const entries = this.log.slice(index + 1, index + 1 + MAX_ENTRIES);
    this.send(peer, { kind: "append", index, lastTerm: this.log[index].term, commit: this.commit, entries });
  }

  /** @param {Message & {kind: "append"}} message */
  append({ from, index, lastTerm, commit, entries }) {
    this.role = "follower";
    this.deadline = electionDeadline();
    if (this.log[index]?.term !== lastTerm) return this.send(from, { kind: "lacks", index: this.commit });
    for (const entry of entries) {
      if (this.log[++index]?.term !== entry.term) this.log.splice(index, Infinity, entry);
    }
    this.commit = Math.max(this.commit, Math.min(commit, index));
    this.send(from, { kind: "matches", index });
  }

  /**
   * Notes that a peer's log matches up to index, and commits. The leader has stored all that it has
   * sent.
   * @param {number} peer @param {number} index
   */
  advance(peer, index) {
    this.matched[peer] = Math.max(this.matched[peer], index);
    const copies = this.matched.filter((other) => other >= index).length;
    if (this.suffice(copies) && this.log[index].term === this.term) this.commit = Math.max(this.commit, index);
    if (index >= this.next[peer]) {
      this.next[peer] = index + 1;
      if (index + 1 < this.log.length) this.replicate(peer);
    }
  }
}

module.exports = { Raft };
