const HAVE_MESSAGES =
  'it has what servers did; a history needs each call and answer of the clients (docs/JUDGING-HISTORIES.md)'
const BESIDE = 'open history.edn in the same folder'

interface OtherKind {
  name: string
  /** Advice on what to do with such a file. */
  advice: string
  /** Looks at the beginning of a file. */
  is(head: string): boolean
}

/** File types often mistaken for histories. The first match wins. */
const KINDS: readonly OtherKind[] = [
  {
    name: 'an empty file',
    advice: 'docs/JUDGING-HISTORIES.md shows what a history looks like',
    is: (head) => head.trim() === '',
  },
  {
    name: 'a compressed file',
    advice: 'unpack it first',
    // oxlint-disable-next-line no-control-regex -- what zip and gzip files begin with
    is: (head) => /^(?:PK\u0003|\u001F|BZh|.?7zXZ)/.test(head),
  },
  { name: 'Jepsen’s test file', advice: BESIDE, is: (head) => head.startsWith('JEPSEN') },
  {
    name: 'something that is no text',
    advice: 'docs/JUDGING-HISTORIES.md shows what a history looks like',
    // oxlint-disable-next-line no-control-regex -- these are what tells noise from text
    is: (head) => /[\u0000-\u0008\u000E-\u001A]/.test(head),
  },
  {
    name: 'a web page',
    advice: 'open the history that it was made from',
    is: (head) => /^\s*<(?:!doctype|html|svg|\?xml)/i.test(head),
  },
  { name: 'Jepsen’s results', advice: BESIDE, is: (head) => /^\s*\{/.test(head) && head.includes(':valid?') },
  {
    name: 'a trace of Netsplit',
    advice: 'drop it on the page to open its run',
    is: (head) => /^\s*\{\s*"netsplit"\s*:\s*"trace"/.test(head),
  },
  {
    name: 'a run of Netsplit',
    advice: '“netsplit run FILE” and the page open it',
    is: (head) => /^\s*\{\s*"netsplit"\s*:/.test(head),
  },
  {
    name: 'a scenario',
    advice: '“netsplit run FILE” and the page open it',
    is: (head) => /^\s*(?:"lab"\s*:\s*"|lab:\s)/m.test(head),
  },
  {
    name: 'a trace of etcd’s Raft',
    advice: HAVE_MESSAGES,
    is: (head) => head.includes('"tag":"trace"') && head.includes('"event":'),
  },
  {
    name: 'a log with vector clocks, which ShiViz draws',
    advice: HAVE_MESSAGES,
    is: (head) => !/^\s*\[?\s*\{/.test(head) && CLOCK.test(head),
  },
  {
    name: 'the log of a server',
    advice: HAVE_MESSAGES,
    is: (head) => /"(?:level|severity)"\s*:/.test(head) && /"(?:msg|message)"\s*:/.test(head),
  },
]

/** `{"node0" : 1, "node1" : 4}` */
const CLOCK = /\{\s*"[^"{}]+"\s*:\s*\d+\s*(?:,\s*"[^"{}]+"\s*:\s*\d+\s*)*\}/

/** An error with advice for a recognised non-history file: `found a scenario; …`. Null if it is not recognised. */
export function otherFile(text: string): string | null {
  const head = text.slice(0, 10_000)
  const kind = KINDS.find(({ is }) => is(head))
  return kind === undefined ? null : `expected a history, found ${kind.name}; ${kind.advice}`
}
