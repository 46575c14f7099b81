import { expect, test } from 'vitest'
import { ok } from '../../../base/result.ts'
import { namedFiles } from './named-files.ts'

test('one chosen file does not stand for files of its name in two folders', () => {
  const lesson = new File([], 'lesson.yaml')
  const other = new File([], 'other.yaml')
  const { find, unused } = namedFiles([lesson, other])
  expect(find('week1/lesson.yaml')).toEqual(ok(lesson))
  expect(find('.\\week1\\lesson.yaml')).toEqual(ok(lesson))
  expect(find('week2/lesson.yaml')).toMatchObject({ error: expect.stringContaining('rename one') })
  expect(unused()).toEqual([other])
})
