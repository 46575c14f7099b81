import { describe, expect, it } from 'vitest'
import { readOpenedFile } from '../opened-file.ts'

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
  })

  it('of settings may be in ISO 8859-1', () => {
    const bytes = Uint8Array.from('# Größe\nacks=all', (sign) => sign.charCodeAt(0))
    expect(readOpenedFile(bytes, 'f.txt')).toEqual({ ok: true, value: { type: 'config', text: '# Größe\nacks=all' } })
  })

  it.each([
    ['is binary', 'PK\u0003\u0004é', 'expected plain text, found a binary file'],
    ['mixes UTF-8 and ISO 8859-1', 'ï»¿acks=0\n# café', 'expected text, found a binary file or another encoding'],
  ])('of settings is refused if it %s', (_name, text, error) => {
    const read = readOpenedFile(Buffer.from(text, 'latin1'), 'f.properties')
    expect(read).toEqual({ ok: false, error: expect.stringContaining(error) })
  })

  it('in a code page is refused with the line and the encoding to choose', () => {
    const bytes = Uint8Array.from(SCENARIO.slice(0, 30), (sign) => sign.charCodeAt(0))
    expect(readOpenedFile(bytes, 'f.yaml')).toEqual({
      ok: false,
      error: 'f.yaml:3: this line is not UTF-8; save the file with the encoding UTF-8',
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
