/**
 * Calls and returns in time order, as a circular doubly linked list with node 0 as its head. Removed nodes must be
 * restored in reverse order.
 */
export class NodeList {
  readonly #next: Int32Array
  readonly #prev: Int32Array

  constructor(nodes: Int32Array, size: number) {
    this.#next = new Int32Array(size)
    this.#prev = new Int32Array(size)
    let before = 0
    for (const node of nodes) {
      this.#next[before] = node
      this.#prev[node] = before
      before = node
    }
    this.#next[before] = 0
    this.#prev[0] = before
  }

  after(node: number): number {
    return this.#next[node] as number
  }

  take(node: number): void {
    const before = this.#prev[node] as number
    const after = this.#next[node] as number
    this.#next[before] = after
    this.#prev[after] = before
  }

  giveBack(node: number): void {
    this.#next[this.#prev[node] as number] = node
    this.#prev[this.#next[node] as number] = node
  }
}
