import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { type Box, overlaps } from '../geometry.ts'
import { inset } from '../scene/layout.ts'
import { textWidth } from '../text/measure.ts'
import type { Cell, TableData } from './table-data.ts'
import { LEADING } from './table-grid.ts'
import { layOutTable } from './table-layout.ts'
import { runsOf } from '../../../kit/testing/sample.testing.ts'

const phrase = (letters: number, words: number) =>
  fc
    .array(fc.integer({ min: 1, max: letters }), { minLength: 1, maxLength: words })
    .map((all) => all.map((n) => 'x'.repeat(n)).join(' '))

function tables(text: fc.Arbitrary<string>, mostColumns: number, mostRows: number): fc.Arbitrary<TableData> {
  const cell = fc.record<Cell>({ text, note: text, plate: fc.constant({ color: 'red' }) }, { requiredKeys: ['text'] })
  return fc.integer({ min: 2, max: mostColumns }).chain((count) => {
    const cells = fc.array(cell, { minLength: count, maxLength: count })
    const rows = fc.array(fc.record({ cells }), { maxLength: mostRows, size: 'max' })
    const foot = fc.record({ text: phrase(6, 5) })
    return fc.record(
      { rows, heads: cells, title: phrase(6, 5), foot, turns: fc.boolean(), breaksAfter: fc.constant(1) },
      { requiredKeys: ['rows'] },
    )
  })
}

const boxes = (width: number, height: number) =>
  fc.record({
    x: fc.nat(50),
    y: fc.nat(50),
    width: fc.integer({ min: width, max: 1200 }),
    height: fc.integer({ min: height, max: 700 }),
  })

const holds = (outer: Box, { x, y, width, height }: Box) =>
  x > outer.x - 0.1 &&
  y > outer.y - 0.1 &&
  x + width < outer.x + outer.width + 0.1 &&
  y + height < outer.y + outer.height + 0.1

it('any table keeps its text in its cells, its cells apart, and its type legible', async () => {
  const check = (table: TableData, box: Box, least: number) => {
    const { card, cells, title, foot, size } = layOutTable(table, box, least)
    const texts = [
      title,
      foot,
      ...cells.map((one) => ({ ...one, size, lines: [...one.lines, one.note].filter(Boolean) })),
    ]
    const faults = texts.filter(
      (one) =>
        one.size < least ||
        !holds(card, one.box) ||
        one.lines.length * LEADING * one.size > one.box.height + 0.1 ||
        one.lines.some((line) => textWidth(line, one.size) > one.box.width) ||
        texts.some((other) => other !== one && one.box.height > 0 && overlaps(inset(one.box, 0.1), other.box)),
    )
    expect(faults).toEqual([])
    expect(holds(box, card)).toBe(true)
  }
  await fc.assert(fc.property(tables(phrase(14, 4), 8, 14), boxes(280, 90), fc.constantFrom(13, 14), check), {
    numRuns: runsOf(150),
  })
})

it('a table of five short rows is shown whole on any stage', async () => {
  const check = (table: TableData, box: Box) => {
    const { cells, shown } = layOutTable(table, box, 14)
    expect(shown).toBe(table.rows.length)
    expect(cells.map(({ lines, note }) => [lines.join(' '), note])).toEqual(
      cells.map(({ cell }) => [cell.text, cell.note ?? '']),
    )
  }
  await fc.assert(fc.property(tables(phrase(3, 2), 4, 5), boxes(330, 440), check))
})

const rowsOf = (count: number, cells: (Cell | string)[]) => Array.from({ length: count }, () => ({ cells }))
const at = (width: number, height: number) => ({ x: 0, y: 0, width, height })

it.each([
  ['keeps its rows where there is room', at(900, 400), 'rows'],
  ['breaks its rows in a narrow box', at(230, 400), 'broken'],
  ['turns in a low box', at(900, 70), 'turned'],
])('a table %s', (_, box, way) => {
  const rows = rowsOf(5, ['serializable', 'prevented', 'prevented'])
  expect(layOutTable({ rows, breaksAfter: 1, turns: true }, box, 14)).toMatchObject({ way, shown: 5 })
})

it('a table takes shorter wordings before it cuts text off', () => {
  const rows = rowsOf(1, [{ text: ['incomprehensibilities', 'short'] }, 'n1'])
  expect(layOutTable({ rows }, at(150, 100), 14).cells[0]?.lines).toEqual(['short'])
})

it('a table counts the rows that it leaves out', () => {
  const { cells, shown } = layOutTable({ rows: rowsOf(500, ['n1']) }, at(300, 110), 14)
  expect([shown, cells.at(-1)?.lines]).toEqual([4, ['+496 more']])
})
