import { expect, it } from 'vitest'
import { deflateAtOnce, inflate } from '../deflate.ts'

it.each([0, 1, 32_768, 65_535, 200_000])('reads back %i characters that were written at once', async (length) => {
  for (const text of ['x'.repeat(length), 'é'.repeat(length)])
    expect(await inflate(deflateAtOnce(text), 1e6)).toBe(text)
})
