import { shorten } from '../../base/text/shorten.ts'

/** As many as Maelstrom prints. */
const SHOWN_LINES = 32
/** The cause comes before a stack trace, which may be long. */
const KEPT_LINES = 200
const LINE_LENGTH = 300
/** How Node, Python, Java, .NET, Go, Rust and Ruby report an uncaught error. */
const CAUSE =
  /^(?:[\w.$]*(?:Error|Exception)(?: \[\w+\])?(?::|$)|Exception in thread|Unhandled exception|panic: |fatal error: |thread .* panicked)|\([\w:]+Error\)$/

/** The end of a program's log. */
export class LogTail {
  #lines: readonly string[] = []
  #unfinished = ''

  /** Returns the lines that this text completes. */
  add(text: string): string[] {
    const lines = (this.#unfinished + text).split(/\r?\n/)
    this.#unfinished = (lines.pop() as string).slice(0, 100_000)
    const last = lines.slice(-KEPT_LINES).map((line) => shorten(line, LINE_LENGTH))
    this.#lines = [...this.#lines, ...last].slice(-KEPT_LINES)
    return lines
  }

  /** The last complete lines. */
  last(count: number): readonly string[] {
    return this.#lines.slice(-count)
  }

  /** The lines for a report. */
  get shown(): readonly string[] {
    return this.#written().slice(-SHOWN_LINES)
  }

  /** A sentence about why the program ended; empty without a log. */
  get summary(): string {
    const lines = this.#written()
    const cause = lines.findLast((line) => CAUSE.test(line))
    if (cause !== undefined) return `The last error in its log is: ${cause}`
    return lines.length === 0 ? '' : `Its log ends: ${lines.slice(-3).join(' | ')}`
  }

  #written(): string[] {
    return [...this.#lines, shorten(this.#unfinished, LINE_LENGTH)].filter((line) => line.trim() !== '')
  }
}
