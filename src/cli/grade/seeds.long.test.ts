import { expect, test } from 'vitest'
import type { Marks } from '../../assignments/marks.ts'
import { netsplit, scratch } from '../tests/netsplit.testing.ts'

/** It replies before it saves, so about one run in four with crashes repeats an id. */
const LATE = `server({
  start(disk) { return { n: disk ?? 0 } },
  on: { generate(self, m) { self.n++; reply(m, { id: me + "-" + self.n }); save(self.n) } },
})`

async function grade(folder: string, ...options: string[]): Promise<Marks> {
  const { stdout } = await netsplit('grade', folder, '--exercise', 'unique-ids', '--jobs', '1', '--json', ...options)
  return JSON.parse(stdout) as Marks
}

test('a program gets the same mark in any class, and a rare bug is found', async () => {
  const whole = scratch()
  const appeal = scratch()
  for (let i = 0; i < 10; i++) whole.file(`student-${i}.js`, `// Student ${i}\n${LATE}`)
  appeal.file('again.js', `\uFEFF// Student 3\n${LATE}\n`.replaceAll('\n', '\r\n'))
  const { students } = await grade(whole.folder)
  expect(students.map(({ mark }) => mark)).toEqual(Array.from({ length: 10 }, () => 1))
  expect(new Set(students.map(({ tasks }) => tasks[0]?.seeds?.first)).size).toBe(10)
  expect((await grade(appeal.folder)).students[0]?.tasks).toEqual(students[3]?.tasks)
  const chosen = await grade(appeal.folder, '--seeds', '100..104')
  expect(chosen).toMatchObject({ seeds: { first: 100, last: 104 }, students: [{ mark: 2 }] })
})
