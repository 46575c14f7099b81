import { MAX_DESCRIPTION, type WrittenFigure } from '../../../../assignments/written-task.ts'
import { LinkButton } from '../../../../ui/controls/buttons.tsx'
import { TextField } from '../../../../ui/controls/TextField.tsx'
import { FileButton, Problem } from '../../../frame/catalogue/sheet-parts.tsx'

interface FigureFieldProps {
  figure: WrittenFigure | undefined
  problem: string | null
  onFile(file: File): void
  onChange(figure: WrittenFigure | undefined): void
}

/** The image of a written question, and its description. */
export function FigureField({ figure, problem, onFile, onChange }: FigureFieldProps) {
  return (
    <div className="set-figure">
      <p className="row">
        <FileButton accept="image/*" onFiles={([file]) => file && onFile(file)}>
          {figure ? 'Replace the figure' : 'Add a figure'}
        </FileButton>
        {figure ? (
          <LinkButton
            onClick={({ currentTarget }) => {
              currentTarget.parentElement?.querySelector('input')?.focus()
              onChange(undefined)
            }}
          >
            Remove the figure
          </LinkButton>
        ) : (
          <small>Or paste an image into the question, such as a screenshot of a chapter’s figure.</small>
        )}
      </p>
      <Problem text={problem} />
      {figure && (
        <TextField
          label="What the figure shows"
          spellCheck
          maxLength={MAX_DESCRIPTION}
          hint="For students who cannot see it."
          value={figure.description}
          onChange={(description) => onChange({ ...figure, description })}
        />
      )}
    </div>
  )
}
