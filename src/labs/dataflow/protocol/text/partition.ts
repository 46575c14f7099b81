import { utf8ToBytes } from '@noble/hashes/utils.js'

export type Partitioner = 'mapreduce' | 'rdd' | 'stream'

/** The task that the real system sends a word to. */
export function partitionOf(word: string, tasks: number, system: Partitioner): number {
  if (system === 'mapreduce') {
    // Hadoop hashes the signed UTF-8 bytes of a Text, starting from 1.
    const hash = utf8ToBytes(word).reduce((sum, byte) => (Math.imul(sum, 31) + ((byte << 24) >> 24)) | 0, 1)
    return (hash & 0x7fffffff) % tasks
  }
  let hash = 0
  for (let i = 0; i < word.length; i++) hash = (Math.imul(hash, 31) + word.charCodeAt(i)) | 0
  // Storm hashes the list of grouping fields, which adds 31 to Java's String hash.
  if (system === 'stream') hash = (hash + 31) | 0
  return ((hash % tasks) + tasks) % tasks
}
