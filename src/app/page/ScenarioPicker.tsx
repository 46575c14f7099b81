import { onDemand } from '../../ui/later.ts'
import { useStore } from '../store.ts'
import { Icon } from '../../ui/icons.tsx'
import { useMenuButton } from '../../ui/controls/MenuButton.tsx'
import { chooseFile } from '../open/FileChooser.tsx'

const ScenarioMenu = onDemand(async () => (await import('./ScenarioMenu.tsx')).ScenarioMenu)

/** Picks a built-in scenario of this lab, or a free run. */
export function ScenarioPicker() {
  const lab = useStore((s) => s.lab?.engine.id ?? null)
  const scenario = useStore((s) => s.scenario)
  const { open, close, button } = useMenuButton()
  if (lab === null) return <div className="scenario-picker" />

  return (
    <div className="scenario-picker">
      <button type="button" className="button" title={scenario?.title} {...button}>
        Scenarios
        <Icon name="chevronUp" />
      </button>
      {open && <ScenarioMenu lab={lab} open={scenario?.id ?? null} onFile={chooseFile} onClose={close} />}
    </div>
  )
}
