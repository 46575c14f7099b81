import { useRef } from 'react'
import { onDemand } from '../../ui/later.ts'
import { useStore } from '../store.ts'
import { Icon } from '../../ui/icons.tsx'
import { useMenuButton } from '../../ui/controls/MenuButton.tsx'
import { openUserFiles } from '../open/open-actions.ts'

const ScenarioMenu = onDemand(async () => (await import('./ScenarioMenu.tsx')).ScenarioMenu)

/** Picks a built-in scenario of this lab, or a free run. */
export function ScenarioPicker() {
  const lab = useStore((s) => s.lab?.engine.id ?? null)
  const scenario = useStore((s) => s.scenario)
  const { open, close, button } = useMenuButton()
  const chooser = useRef<HTMLInputElement>(null)
  if (lab === null) return <div className="scenario-picker" />

  return (
    <div className="scenario-picker">
      <button type="button" className="button" title={scenario?.title} {...button}>
        Scenarios
        <Icon name="chevronUp" />
      </button>
      {open && (
        <ScenarioMenu lab={lab} open={scenario?.id ?? null} onFile={() => chooser.current?.click()} onClose={close} />
      )}
      <input
        ref={chooser}
        type="file"
        hidden
        accept=".json,.yaml,.yml,.js,.mjs,.ndjson,.jsonl,.sql"
        aria-label="Scenario file"
        onChange={({ currentTarget }) => {
          const [file] = currentTarget.files ?? []
          if (file !== undefined) openUserFiles([file])
          // Reset, so that choosing the same file again fires a change event.
          currentTarget.value = ''
        }}
      />
    </div>
  )
}
