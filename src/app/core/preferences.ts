/** The storage keys of the preferences. */
type Preference =
  | `assignment-${'draft' | 'work'}`
  | 'course'
  | `course-${'draft' | 'week'}`
  | 'theme'
  | 'size'
  | 'lessons'
  | 'practice'
  | 'details'
  | 'timeline'
  | 'welcome'
  | 'hints'
  | 'hosted'
  | 'keys'
  | 'tools'

/** Stores a preference. Ignores storage errors. */
export function remember(key: Preference, value: string): void {
  try {
    localStorage.setItem(`netsplit.${key}`, value)
  } catch {
    // A blocked or full store: the choice lasts for this visit.
  }
}

export function recall(key: Preference): string | null {
  try {
    return localStorage.getItem(`netsplit.${key}`)
  } catch {
    return null
  }
}
