import { join } from 'node:path'
import { expect, it } from 'vitest'
import { notices } from './package-notices.ts'

const noticesOf = (name: string): string => notices([join(import.meta.dirname, '../../node_modules', name, 'index.js')])

it('says where the source of a package under the Mozilla Public License is', () => {
  expect(noticesOf('mediabunny')).toContain('Source code: https://github.com/Vanilagy/mediabunny')
})

it('gives the licences of packages inside another', () => {
  expect(noticesOf('jszip')).toMatch(/^pako [\d.]+\nSource code: https:\/\/github.com\/nodeca\/pako\n\n.*MIT/m)
})
