import { spawnSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { labsOnDisk } from '../../src/cli/loaders.ts'
import { protobuf } from '../../src/wire/codec/framing.ts'
import { bytesOf, type Field } from '../../src/wire/codec/schema.ts'
import { encodeWith } from '../../src/wire/message-codec.ts'
import { anyMessages } from '../../src/wire/messages.testing.ts'
import { protoFile } from '../../src/wire/proto-file.ts'
import type { Wire } from '../../src/wire/wire.ts'
import { sentMessages } from '../../src/tests/labs/support/sent-messages.testing.ts'
import { SetupError, type Suite } from '../suite.ts'

const RANDOM_PER_TYPE = 50
const BATCH = 'syntax = "proto3";\nimport "lab.proto";\nmessage Batch { repeated Envelope envelope = 1; }\n'
const ENVELOPE: Field = { name: 'envelope', number: 1, type: 'Envelope' }

export const suite: Suite = {
  async run({ folder }) {
    console.log(protoc(folder, ['--version']).toString().trim())
    await writeFile(join(folder, 'batch.proto'), BATCH)
    let passed = true
    for (const [name, load] of Object.entries(labsOnDisk())) {
      const wire = await (await load()).wire?.()
      if (wire === undefined) continue
      await writeFile(join(folder, 'lab.proto'), protoFile(name, wire.schema))
      passed = (await agrees(folder, name, wire)) && passed
    }
    return passed
  },
}

async function agrees(folder: string, name: string, wire: Wire): Promise<boolean> {
  const random = await Promise.all(
    anyMessages(wire.schema).map(([, any]) => fc.sample(any, { seed: 1, numRuns: RANDOM_PER_TYPE })),
  )
  const bytesFor = (message: object) => encodeWith(wire, message, 'protobuf')
  const sent = (await sentMessages(name, 20_000, 10)).map(bytesFor)
  const alone = (bytes: Uint8Array): boolean => isUnchanged(folder, 'Envelope', 'lab.proto', bytes)
  // One message of each type goes through protoc alone. The rest go in one batch, which is much faster.
  const different = random.map(([first]) => bytesFor(first as object)).find((bytes) => !alone(bytes))
  const all = [...random.flat().map(bytesFor), ...sent]
  const batch = all.flatMap((bytes) => [
    ...protobuf.header(ENVELOPE, 2, bytes.length, []),
    { role: 'value' as const, path: [], bytes },
  ])
  const isSame = isUnchanged(folder, 'Batch', 'batch.proto', bytesOf(batch))
  const wrong = different ?? (isSame ? undefined : all.find((bytes) => !alone(bytes)))
  const verdict = wrong === undefined ? 'same bytes' : `DIFFERENT: ${Buffer.from(wrong).toString('hex')}`
  console.log(
    `  ${name}: ${random.length} types, ${random.flat().length} random and ${sent.length} sent messages: ${verdict}`,
  )
  return isSame && wrong === undefined
}

/** protoc prints an unknown field by its number and refuses that text, so it must have understood every field. */
function isUnchanged(folder: string, type: string, file: string, bytes: Uint8Array): boolean {
  const text = protoc(folder, [`--decode=${type}`, file], bytes)
  return protoc(folder, [`--encode=${type}`, file], text).equals(bytes)
}

function protoc(cwd: string, args: readonly string[], input?: Uint8Array): Buffer {
  const { error, status, stdout, stderr } = spawnSync('protoc', args, {
    cwd,
    maxBuffer: 2 ** 30,
    ...(input && { input }),
  })
  if (error?.message.includes('ENOENT'))
    throw new SetupError('protoc is not on the PATH. Install it (Debian: apt-get install protobuf-compiler)')
  if (status !== 0) throw new Error(`protoc ${args.join(' ')}: ${String(stderr).slice(0, 2000)}`)
  return stdout
}
