import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { simulated } from './simulated.ts'

it('the discovery lab gives the recorded answers of etcd 3.4.23 and Consul 1.7.3', async () => {
  expect(await simulated()).toEqual(JSON.parse(readFileSync(new URL('recording.json', import.meta.url), 'utf8')))
})
