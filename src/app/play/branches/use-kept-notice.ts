import { useEffect } from 'react'
import { actions } from '../../core/actions.ts'
import { sayAndOffer } from '../../core/notices.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'

const KEPT = { text: 'The old future is kept.', label: 'Branches', take: () => actions.openDialog('branches') }

/** Says so when an action in the past has left the old future as a branch. */
export const useKeptNotice = (): void => useEffect(() => useStore.subscribe(noteBranch), [])

function noteBranch({ tree, rewound, dialog, embedded }: PageState, before: PageState): void {
  if (tree === before.tree || rewound === null || dialog !== null || embedded) return
  const hasKept = ({ branches }: PageState['tree']) => branches.some(({ id }) => id > rewound.newestId)
  if (hasKept(tree) && !hasKept(before.tree)) sayAndOffer(KEPT, 'plain')
}
