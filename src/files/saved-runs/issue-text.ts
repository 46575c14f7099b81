import type * as v from 'valibot'
import { foundText, pathText } from '../shape/path.ts'

/** Formats a validation issue: path, expected value and actual value. */
export function issueText(issue: v.BaseIssue<unknown>): string {
  const deepest = innermost(issue)
  const path = pathText((deepest.path ?? []).map(({ key }) => (typeof key === 'number' ? key : String(key))))
  const expected = deepest.message.startsWith('expected')
    ? deepest.message
    : `expected ${deepest.expected ?? 'no such thing'}`
  const found = deepest.type === 'max_length' ? Number(deepest.received).toLocaleString('en') : foundText(deepest.input)
  const words = expected.includes('found') ? expected : `${expected}, found ${found}`
  return path === '' ? words : `${path}: ${words.slice(0, 500)}`
}

/** A union error is not specific, so this reports an alternative that partly matched. */
function innermost(issue: v.BaseIssue<unknown>): v.BaseIssue<unknown> {
  const inner = issue.issues?.find(({ path }) => (path?.length ?? 0) > 0)
  return inner === undefined
    ? issue
    : innermost({ ...inner, path: [...(issue.path ?? []), ...(inner.path ?? [])] as never })
}
