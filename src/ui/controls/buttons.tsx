import type { ComponentProps } from 'react'
import { Icon, type IconName } from '../icons.tsx'

export type ButtonProps = ComponentProps<'button'>

/** A native button with these classes. Use `Tool` for one that says why it is disabled. */
const styled = (classes: string) =>
  function StyledButton({ className, ...props }: ButtonProps) {
    return <button type="button" className={className ? `${classes} ${className}` : classes} {...props} />
  }

export const Button = styled('button')
export const PrimaryButton = styled('button primary')
export const QuietButton = styled('button quiet')
/** It looks like a link. */
export const LinkButton = styled('link-button')

const SquareButton = styled('icon-button')

interface IconButtonProps extends ButtonProps {
  icon: IconName
  /** The accessible name, and by default the tooltip. */
  label: string
  size?: number
}

export function IconButton({ icon, label, size = 16, ...props }: IconButtonProps) {
  return (
    <SquareButton aria-label={label} title={label} {...props}>
      <Icon name={icon} size={size} />
    </SquareButton>
  )
}
