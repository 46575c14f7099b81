import { expect, it } from 'vitest'
import { builtInFiles } from '../built-in.ts'
import { home } from '../home.ts'
import { scenarioFiles } from './scenario-files.ts'

it('finds only scenarios in the folders of all labs and comparisons', async () => {
  const { files } = await scenarioFiles([home.labs, home.comparisons])
  expect(new Set(files)).toEqual(new Set(builtInFiles().map(({ path }) => path)))
})
