import { protoFile } from '../../wire/proto-file.ts'
import { BadInput } from '../bad-input.ts'
import { didYouMean } from '../../base/did-you-mean.ts'
import { labsOnDisk } from '../loaders.ts'

/** `proto LAB`: prints the lab's .proto file. */
export async function protoCommand(args: readonly string[]): Promise<number> {
  const labs = labsOnDisk()
  const name = args.join(' ')
  const names = Object.keys(labs)
  const lab = names.includes(name) ? await labs[name]?.() : undefined
  if (lab === undefined) {
    const found = name === '' ? 'nothing' : `“${name}”${didYouMean(name, names)}`
    throw new BadInput(`proto: expected one of ${names.join(', ')}, found ${found}`)
  }
  if (lab.wire === undefined)
    throw new BadInput(`proto: ${name} has no schema, because users’ programs define its messages. They are JSON only`)
  process.stdout.write(protoFile(name, (await lab.wire()).schema))
  return 0
}
