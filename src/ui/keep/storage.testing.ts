import { vi } from 'vitest'

/** Gives the test an empty local and session storage. Each holds at most `room.characters`. */
export function stubStorage() {
  const room = { characters: Number.POSITIVE_INFINITY }
  const stub = (name: string) => {
    const items = new Map<string, string>()
    vi.stubGlobal(name, {
      getItem: (key: string) => items.get(key) ?? null,
      removeItem: (key: string) => items.delete(key),
      setItem(key: string, text: string) {
        if ([...new Map(items).set(key, text).values()].join('').length > room.characters) throw new Error('full')
        items.set(key, text)
      },
    })
    return items
  }
  return { room, browser: stub('localStorage'), tab: stub('sessionStorage') }
}
