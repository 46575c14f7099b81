import { useEffect, useRef, useState } from 'react'
import { capitalize } from '../../../kit/text.ts'
import { save } from '../../frame/controls/save.ts'

interface Watcher {
  signal: AbortSignal
  onProgress(done: number, all: number): void
}

/** Makes a file. `says` follows “Saved NAME”. Rejects with a sentence for the user. */
export type MakeFile = (watcher: Watcher) => Promise<{ name: string; file: Blob; says: string }>

/** Makes and saves one file at a time. Closing the dialog cancels it. */
export function useExport() {
  const running = useRef<AbortController>(null)
  const [progress, setProgress] = useState<{ value?: number; max?: number } | null>(null)
  const [said, setSaid] = useState('')
  const [saved, setSaved] = useState<readonly string[]>([])
  useEffect(() => () => running.current?.abort(), [])
  const start = async (make: MakeFile, meanwhile: string): Promise<void> => {
    const { signal } = (running.current = new AbortController())
    setSaid(meanwhile)
    setProgress({})
    try {
      const { name, file, says } = await make({ signal, onProgress: (value, max) => setProgress({ value, max }) })
      signal.throwIfAborted()
      save(name, file)
      setSaid(`Saved ${name}${says}`)
      setSaved((names) => [...names, name])
    } catch (error) {
      const why = (error instanceof Error ? error.message : String(error)).replaceAll(/^url: |\.$/g, '')
      setSaid(signal.aborted ? 'Cancelled. Nothing was saved.' : `No file was saved. ${capitalize(why)}.`)
    }
    setProgress(null)
  }
  return { progress, said, setSaid, saved, start, cancel: () => running.current?.abort() }
}
