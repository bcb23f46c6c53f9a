/** Wraps the simulator's WebAssembly module for the playground page; see simulator.c. */

import { readRun, decodeDeltas } from "view/records";

/**
 * @typedef {Object} Exports
 * @property {WebAssembly.Memory} memory
 * @property {() => void} _initialize
 * @property {(size: number) => number} play_input
 * @property {() => number} play_output
 * @property {(size: number) => number} play_open
 * @property {(until_us: number) => void} play_run
 * @property {() => number} play_data
 * @property {(size: number) => number} play_pretty
 */

/**
 * @typedef {Object} Problem An error in a scenario's text. `pointer` is a JSON pointer.
 * @property {number} line
 * @property {number} column
 * @property {string} pointer
 * @property {string} message
 */

/** @typedef {RunData & {hash: string, deadlines: Float64Array}} HashedRunData With the run's hash and timers. */

/** WASI's error number for a seek on a stream that cannot seek. */
const ESPIPE = 70;

export class Simulator {
  /** @param {Exports} exports */
  constructor(exports) {
    this.exports = exports;
  }

  /** @param {BufferSource} bytes the compiled module */
  static async load(bytes) {
    /** @type {Exports | undefined} */
    let exports;
    const decoder = new TextDecoder();
    /* What the C library asks for: it writes messages to standard error. */
    const system = {
      fd_close: () => 0,
      fd_seek: () => ESPIPE,
      /** @type {(file: number, parts: number, count: number, written: number) => number} */
      fd_write: (_file, parts, count, written) => {
        const { buffer } = /** @type {Exports} */ (exports).memory;
        const view = new DataView(buffer);
        let size = 0;
        for (let i = 0; i < count; i++) {
          const at = view.getUint32(parts + 8 * i, true);
          const length = view.getUint32(parts + 8 * i + 4, true);
          console.error(decoder.decode(new Uint8Array(buffer, at, length)));
          size += length;
        }
        view.setUint32(written, size, true);
        return 0;
      },
      /** @type {(code: number) => never} */
      proc_exit: (code) => {
        throw new Error(`the simulator ended with ${code}`);
      },
    };
    const module = await WebAssembly.instantiate(bytes, { wasi_snapshot_preview1: system });
    const { instance } = /** @type {WebAssembly.WebAssemblyInstantiatedSource} */ (
      /** @type {unknown} */ (module)
    );
    exports = /** @type {Exports} */ (/** @type {unknown} */ (instance.exports));
    exports._initialize();
    return new Simulator(exports);
  }

  /**
   * @param {string} text
   * @returns {number} its size in bytes
   */
  #put(text) {
    const bytes = new TextEncoder().encode(text);
    const at = this.exports.play_input(bytes.length + 1);
    new Uint8Array(this.exports.memory.buffer, at, bytes.length).set(bytes);
    return bytes.length;
  }

  /**
   * @param {number} size
   * @returns {string}
   */
  #take(size) {
    const at = this.exports.play_output();
    return new TextDecoder().decode(new Uint8Array(this.exports.memory.buffer, at, size));
  }

  /**
   * Starts a run. If the scenario is invalid, returns its errors and keeps the current run.
   * @param {string} text a scenario
   * @returns {Problem[]}
   */
  open(text) {
    const size = this.exports.play_open(this.#put(text));
    return size === 0 ? [] : JSON.parse(this.#take(size));
  }

  /** @param {number} until_us virtual time; the run may end before */
  run(until_us) {
    this.exports.play_run(until_us);
  }

  /** @returns {HashedRunData} */
  runData() {
    const data = JSON.parse(this.#take(this.exports.play_data()));
    return { ...data, run: readRun(data.run), deadlines: decodeDeltas(data.timers).deadline_us };
  }

  /**
   * @param {unknown} value
   * @returns {string} JSON as people write it
   */
  pretty(value) {
    return this.#take(this.exports.play_pretty(this.#put(JSON.stringify(value))));
  }
}
