import { arm } from '../../../ui/stage/verbs/armed.ts'
import { actions, openLab } from '../../core/actions.ts'
import { DEFAULT_LAB } from '../../core/address/entries.ts'
import { openInTurn } from '../../core/open/open-actions.ts'
import { useStore } from '../../core/store.ts'
import { onPlainClick } from '../catalogue/plain-click.ts'

export const openWelcome = (): void =>
  openInTurn(async () => {
    arm(null)
    actions.openDialog(null)
    if (!useStore.getState().welcome) await openLab(DEFAULT_LAB, { welcome: '' })
  })

/** The site's name, which leads to the welcome. An embed stays where it is. */
export function Logo() {
  if (useStore((s) => s.embedded)) return 'Netsplit'
  return (
    <a className="logo" href="?welcome" title="The welcome page" onClick={onPlainClick(openWelcome)}>
      Netsplit
    </a>
  )
}
