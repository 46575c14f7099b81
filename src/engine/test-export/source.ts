const WIDTH = 110

/** Plain data as TypeScript. With `indent`, whatever does not fit a line is broken into several. */
export function literal(value: unknown, indent?: string): string {
  if (typeof value === 'string') return quoted(value)
  if (typeof value !== 'object' || value === null) return String(value)
  const isList = Array.isArray(value)
  const parts = (inner?: string) =>
    Object.entries(value)
      .filter(([, part]) => part !== undefined)
      .map(([key, part]) => (isList ? '' : `${keyText(key)}: `) + literal(part, inner))
  const line = isList ? `[${parts().join(', ')}]` : `{ ${parts().join(', ')} }`
  if (indent === undefined || indent.length + line.length <= WIDTH - 20) return line
  const lines = parts(`${indent}  `).map((part) => `${indent}  ${part},\n`)
  return `${line[0]}\n${lines.join('')}${indent}${line.at(-1)}`
}

/** Only the computed form makes `__proto__` an ordinary key. */
export const keyText = (key: string): string =>
  /^[a-z]\w*$/i.test(key) ? key : key === '__proto__' ? `[${quoted(key)}]` : quoted(key)

/** Invisible characters are escaped too, so that the file shows all that it holds. */
function quoted(text: string): string {
  const escaped = text
    .replaceAll(/['\\]/g, String.raw`\$&`)
    .replaceAll(/[\p{C}\p{Zl}\p{Zp}]/gu, (sign) => `\\u{${sign.codePointAt(0)?.toString(16)}}`)
  return `'${escaped}'`
}

const MATCHERS: Readonly<Record<string, string>> = {
  'there is a leader': 'toHaveLeader()',
  'all logs agree': "toAgreeOn('logs')",
  'all live servers agree': "toAgreeOn('members')",
  'all replicas agree': "toAgreeOn('replicas')",
}

/** The statement that expects a condition, with the matcher that a person would choose. */
export function expectation(condition: string): string {
  const sentence = condition.replace(/^not /, '')
  const [, leader] = /^([\w-]+) is leader$/.exec(sentence) ?? []
  const matcher = MATCHERS[sentence] ?? (leader ? `toHaveLeader(${quoted(leader)})` : `toSatisfy(${quoted(sentence)})`)
  return `await expect(lab).${sentence === condition ? '' : 'not.'}${matcher}`
}

interface TestBody {
  before: readonly string[]
  steps: readonly { title: string; lines: readonly string[] }[]
  after: readonly string[]
}

export function testSource(title: string, { before, steps, after }: TestBody): string {
  const indented = (lines: readonly string[]) => lines.join('\n').replaceAll(/^/gm, '  ')
  const blocks = steps.map((step) => [
    `await test.step(${quoted(step.title)}, async () => {`,
    indented(step.lines),
    '})',
  ])
  const body = [before, ...blocks, after].filter((lines) => lines.length > 0).map(indented)
  return `import { expect, test } from 'netsplit/playwright'

test.use({ labStrict: true })

test(${quoted(title)}, async ({ lab }) => {
${body.join('\n\n')}
})
`
}
