import { afterEach, expect, test, vi } from 'vitest'
import type { Content } from '../../../files/saved-runs/html-file.ts'
import { makeHtml } from './make-html.ts'

afterEach(() => void vi.unstubAllGlobals())

test.each([
  [500, /error 500\. Try again$/],
  [404, /^This site does not serve/],
])('a template that is answered with %i says what to do', async (status, words) => {
  vi.stubGlobal('fetch', () => Promise.resolve(new Response('Sorry', { status })))
  await expect(makeHtml({ link: '' } as Content, ['raft'], new AbortController().signal)).rejects.toThrow(words)
})
