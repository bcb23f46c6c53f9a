/** Wraps the simulator, compiled to WebAssembly, so that a web page can run scenarios. */

import { readRun, decodeDeltas } from "view/records";

/**
 * @typedef {Object} Exports The module's functions. Text goes through an input and an output
 *   buffer: `size` is the input's bytes, and a function with output returns the output's bytes.
 * @property {WebAssembly.Memory} memory
 * @property {() => void} _initialize Sets up the C library; called once, first.
 * @property {(size: number) => number} play_input Allocates the input buffer; returns its address.
 * @property {() => number} play_output Returns the address of the output buffer.
 * @property {(size: number) => number} play_open Starts the input's scenario, or outputs its
 *   errors.
 * @property {(until_us: number) => void} play_run Simulates up to that virtual time.
 * @property {() => number} play_data Outputs the run so far as JSON.
 * @property {(size: number) => number} play_pretty Outputs the input's JSON, indented.
 */

/**
 * @typedef {Object} Problem An error in a scenario's text.
 * @property {number} line
 * @property {number} column
 * @property {string} pointer The JSON pointer of the wrong value.
 * @property {string} message What is wrong with it.
 */

/**
 * A recorded run with a `hash` of all that happened in it, in hex. For each recorded node state,
 * `deadlines` has the virtual time in microseconds at which the node's timer is due, or 0.
 * @typedef {RunData & {hash: string, deadlines: Float64Array}} HashedRunData
 */

/** WASI's error number for a seek on a stream that cannot seek. */
const ESPIPE = 70;

/** An instance of the module. It holds one run at a time. */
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
   * @param {string} text Is copied into the input buffer.
   * @returns {number} its size in bytes
   */
  #put(text) {
    const bytes = new TextEncoder().encode(text);
    const at = this.exports.play_input(bytes.length + 1);
    new Uint8Array(this.exports.memory.buffer, at, bytes.length).set(bytes);
    return bytes.length;
  }

  /**
   * @param {number} size How many bytes of the output buffer to return as text.
   * @returns {string}
   */
  #take(size) {
    const at = this.exports.play_output();
    return new TextDecoder().decode(new Uint8Array(this.exports.memory.buffer, at, size));
  }

  /**
   * Starts a run. If the scenario is invalid, returns its errors and keeps the current run.
   * @param {string} text A scenario: the JSON that defines a cluster, its workload and its faults.
   * @returns {Problem[]}
   */
  open(text) {
    const size = this.exports.play_open(this.#put(text));
    return size === 0 ? [] : JSON.parse(this.#take(size));
  }

  /** @param {number} until_us The virtual time up to which to simulate, unless the run ends. */
  run(until_us) {
    this.exports.play_run(until_us);
  }

  /** @returns {HashedRunData} The run so far. */
  runData() {
    const data = JSON.parse(this.#take(this.exports.play_data()));
    return { ...data, run: readRun(data.run), deadlines: decodeDeltas(data.timers).deadline_us };
  }

  /**
   * @param {unknown} value
   * @returns {string} The value as indented JSON.
   */
  pretty(value) {
    return this.#take(this.exports.play_pretty(this.#put(JSON.stringify(value))));
  }
}
