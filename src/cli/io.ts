/** A command's connection to the outside. Tests supply their own. */
export interface Io {
  out(text: string): void
  err(text: string): void
  stdin(): AsyncIterable<Uint8Array>
  readonly env: Readonly<Record<string, string | undefined>>
  /** Whether standard error is a terminal, where one line can show progress. */
  readonly isTerminal: boolean
  /** Whether standard output takes colours. */
  readonly hasColors: boolean
  /** Calls the listener at the first Ctrl-C; a second one ends the process. Returns a function that removes it. */
  onInterrupt(listener: () => void): () => void
}

/** The exit code after Ctrl-C: 128 + SIGINT. */
export const INTERRUPTED = 130

export const processIo: Io = {
  out: writerOf(() => process.stdout),
  err: writerOf(() => process.stderr),
  stdin: () => process.stdin,
  env: process.env,
  get isTerminal() {
    return process.stderr.isTTY
  },
  get hasColors() {
    return wantsColors(process.env, process.stdout.isTTY)
  },
  onInterrupt(listener) {
    process.once('SIGINT', listener)
    return () => process.off('SIGINT', listener)
  },
}

/** Follows https://no-color.org and https://force-color.org. */
export function wantsColors(env: Io['env'], isTerminal: boolean): boolean {
  if ((env['NO_COLOR'] ?? '') !== '') return false
  const forced = env['FORCE_COLOR'] ?? ''
  return forced === '' ? isTerminal && env['TERM'] !== 'dumb' : forced !== '0' && forced !== 'false'
}

/** `| head` closes the pipe early. The command then finishes silently, so that its exit code is still the verdict. */
function writerOf(stream: () => NodeJS.WriteStream): (text: string) => void {
  let state: 'unused' | 'open' | 'closed' = 'unused'
  return (text) => {
    if (state === 'unused') {
      state = 'open'
      stream().on('error', (error: NodeJS.ErrnoException) => {
        if (error.code !== 'EPIPE') throw error
        state = 'closed'
      })
    }
    if (state === 'open') stream().write(text)
  }
}

let current = processIo

export const currentIo = (): Io => current

/** Runs a command with this `Io`. Commands run one at a time. */
export async function withIo<T>(io: Io, command: () => Promise<T>): Promise<T> {
  const before = current
  current = io
  try {
    return await command()
  } finally {
    current = before
  }
}

/** Runs work with a signal that Ctrl-C aborts. */
export async function interruptible<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const interrupt = new AbortController()
  const stopListening = current.onInterrupt(() => interrupt.abort())
  try {
    return await work(interrupt.signal)
  } finally {
    stopListening()
  }
}
