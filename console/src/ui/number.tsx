// A field for numbers. The browser's own one rounds long numbers when an arrow key or the wheel changes them.
import { useRef } from 'preact/hooks';
import { readJson } from '../shell/json.ts';
import { Button } from './controls.tsx';
import './fields.css';

const WHOLE = String.raw`\s*-?\d+\s*`;
/** Many phones have only a comma for decimals. But `1,200` could also mean 1200. */
const DECIMAL = String.raw`\s*-?(?![1-9]\d{0,2},\d{3}\s*$)\d+([.,]\d+)?([eE][+\-]?\d+)?\s*`;

export const numberHint = (whole?: boolean) =>
  whole ? 'A whole number, such as 1200.' : 'A number, such as 1200 or 12.50.';

/** Returns the value of a `NumberInput` with all its digits. */
export function readNumber(text: string, what: string): unknown {
  return readJson(text.trim().replace(',', '.').replace(/^(-?)0+(?=\d)/, '$1'), what);
}

interface NumberProps {
  name: string;
  whole?: boolean;
  required?: boolean;
  defaultValue?: string;
}

export function NumberInput({ whole, ...attributes }: NumberProps) {
  const ref = useRef<HTMLInputElement>(null);
  // The number keys of some phones have no minus.
  function negate(): void {
    const input = ref.current;
    if (!input) return;
    input.value = input.value.startsWith('-') ? input.value.slice(1) : `-${input.value}`;
    input.dispatchEvent(new Event('input', { bubbles: true }));
    input.focus();
  }
  return (
    <span class="number-input">
      <input
        {...attributes}
        ref={ref}
        inputMode={whole ? 'numeric' : 'decimal'}
        pattern={whole ? WHOLE : DECIMAL}
        title={numberHint(whole)}
        autocomplete="off"
      />
      <Button label="Plus or minus" onClick={negate}>
        ±
      </Button>
    </span>
  );
}
