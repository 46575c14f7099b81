import { describe, expect, it } from 'vitest'
import { readOpenedFile } from '../opened-file.ts'
import { readScenarioText } from '../scenario-text.ts'

const SCENARIO = 'format: 1\nlab: raft\ntitle: Naïve cut 🙂\n'

/** Encodes the text as UTF-16 or UTF-32. */
function encoded(text: string, width: 2 | 4, littleEndian: boolean): Uint8Array {
  const units =
    width === 4
      ? Array.from(text, (sign) => sign.codePointAt(0) ?? 0)
      : text.split('').map((unit) => unit.charCodeAt(0))
  const view = new DataView(new ArrayBuffer(units.length * width))
  for (const [i, unit] of units.entries()) {
    if (width === 4) view.setUint32(i * 4, unit, littleEndian)
    else view.setUint16(i * 2, unit, littleEndian)
  }
  return new Uint8Array(view.buffer)
}

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text)

describe('an opened file', () => {
  it('may be a program with a byte of a code page in a comment, but no such scenario', () => {
    const withComment = (start: string) => Uint8Array.of(...utf8(`${start} Jos`), 0xe9, ...utf8('\nlab: raft\n'))
    expect(readOpenedFile(withComment('//'), 'echo.js').ok).toBe(true)
    expect(readOpenedFile(withComment('#'), 'cut.yaml').ok).toBe(false)
  })

  it.each([
    ['UTF-8', utf8(SCENARIO)],
    ['UTF-8 with a byte order mark', utf8(`\uFEFF${SCENARIO}`)],
    ['UTF-16, little end first', encoded(`\uFEFF${SCENARIO}`, 2, true)],
    ['UTF-16, big end first', encoded(`\uFEFF${SCENARIO}`, 2, false)],
  ])('in %s is read', (_name, bytes) => {
    expect(readOpenedFile(bytes, 'f.yaml')).toEqual({ ok: true, value: { type: 'scenario', text: SCENARIO } })
  })

  it.each([
    ['UTF-16 without a byte order mark', encoded('acks=all', 2, true)],
    ['UTF-32, little end first', encoded('\uFEFFacks=all', 4, true)],
    ['UTF-32, big end first', encoded('\uFEFFacks=all', 4, false)],
  ])('in %s is refused', (_name, bytes) => {
    for (const name of ['f.yaml', 'f.sql', 'f.properties'])
      expect(readOpenedFile(bytes, name)).toEqual({
        ok: false,
        error: `${name}: expected text, found a binary file or another encoding; save it as UTF-8 text`,
      })
  })

  it('may contain the replacement character', () => {
    const text = `${SCENARIO}about: \uFFFD`
    expect(readOpenedFile(utf8(text), 'f.yaml')).toEqual({ ok: true, value: { type: 'scenario', text } })
    expect(readScenarioText(text, 'f.yaml')).toMatchObject({ value: { value: { about: '\uFFFD' } } })
  })

  it.each([
    ['f.properties', '# Größe\nacks=all'],
    ['f.txt', '# Gr\uFFFD\uFFFDe\nacks=all'],
  ])('of settings, %s, may have a comment in ISO 8859-1', (name, text) => {
    const bytes = Buffer.from('# Größe\nacks=all', 'latin1')
    expect(readOpenedFile(bytes, name)).toEqual({ ok: true, value: { type: 'config', text } })
  })

  it.each([
    ['in a code page', 'a: 1\nb: 2\nc: \xEF\n', 3],
    ['with a valid U+FFFD before the bad byte', 'a: \xEF\xBF\xBD\nb: 2\nc: \xE9\n', 3],
    ['with a byte order mark', '\xEF\xBB\xBFa: 1\n\xE9', 2],
    ['whose lines end in CR', 'a: 1\rb: \x9F\r', 2],
    ['whose lines end in CR LF', 'a: 1\r\nb: \xE9\r\n', 2],
    ['that is cut within a character', 'a: 1\nb: \xEF\xBF', 2],
    ['with surrogates written one by one', 'a: 1\nb: \xED\xA0\xBD\xED\xB8\x80', 2],
  ])('%s is refused with the line and the encoding to choose', (_name, text, line) => {
    expect(readOpenedFile(Buffer.from(text, 'latin1'), 'f.yaml')).toEqual({
      ok: false,
      error: `f.yaml:${line}: this line is not UTF-8; save the file with the encoding UTF-8`,
    })
  })

  it.each([
    ['is cut within a character', encoded(`\uFEFF${SCENARIO}`, 2, true).subarray(0, -1)],
    ['has half a surrogate pair', encoded('\uFEFFtitle: \uD83D\n', 2, false)],
  ])('in UTF-16 is refused if it %s', (_name, bytes) => {
    expect(readOpenedFile(bytes, 'f.yaml')).toEqual({
      ok: false,
      error: 'f.yaml: this UTF-16 text is cut off or damaged; save the file with the encoding UTF-8',
    })
  })

  it.each([
    ['f.json', '\uFEFF{"netsplit": "run", "format": 1}', 'run'],
    ['f.json', '```json\n{ // mine\n"netsplit": "Run", }\n```', 'run'],
    ['f.txt', '{"netsplit":"trace","format":1,"run":{}}\r\n{"seq":1}\r\n', 'trace'],
    ['f.yaml.txt', `# Mine\n\n${SCENARIO}`, 'scenario'],
    ['server.properties', '# Größe\nmin.insync.replicas 2', 'config'],
    ['f.txt', 'acks=all', 'config'],
    ['f.txt', 'INFO  jepsen.util - 0\t:invoke\t:write\t1', 'history'],
  ])('%s that begins %j is a %s', (name, text, type) => {
    expect(readOpenedFile(utf8(text), name)).toMatchObject({ ok: true, value: { type } })
  })
})

it.each(['dump.sql', 'dump', 'notes.txt'])('refuses %s by its size if it is a dump of SQL', (name) => {
  const bytes = new TextEncoder().encode('SELECT a FROM t; -- T1\n'.repeat(40_000))
  expect(readOpenedFile(bytes, name)).toEqual({
    ok: false,
    error: `${name}: expected at most 200000 characters of SQL, found 920000 bytes`,
  })
})
