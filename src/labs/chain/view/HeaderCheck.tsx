import { useState } from 'react'
import { Facts } from '../../../ui/index.ts'
import { GENESIS_HEADER, readHeader } from '../studies/read-header.ts'

function check(hex: string): { verdict: string; fields: [string, string][] } {
  try {
    const { hash, target, parent, merkleRoot, version, time, bits, nonce, problem } = readHeader(hex)
    const fields = {
      Hash: hash,
      Target: target,
      Parent: parent,
      'Merkle root': merkleRoot,
      Version: version,
      Time: new Date(time * 1000).toISOString(),
      Bits: bits,
      Nonce: nonce,
    }
    return {
      verdict: problem === null ? 'Valid proof of work: the hash is below the target.' : `Invalid: ${problem}.`,
      fields: Object.entries(fields).map(([name, value]) => [name, `${value}`]),
    }
  } catch (error) {
    return { verdict: (error as Error).message, fields: [] }
  }
}

/** Checks the proof of work of a pasted Bitcoin header. */
export function HeaderCheck() {
  const [hex, setHex] = useState(GENESIS_HEADER)
  const { verdict, fields } = check(hex)
  return (
    <div className="chain-header">
      <label>
        Header in hex (80 bytes). The example is Bitcoin’s first block.
        <textarea rows={4} spellCheck={false} value={hex} onChange={({ target }) => setHex(target.value)} />
      </label>
      <output>{verdict}</output>
      <Facts facts={fields} />
    </div>
  )
}
