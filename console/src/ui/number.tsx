// A field for numbers. The browser's own one rounds long numbers when an arrow key or the wheel changes them.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { readJson } from '../shell/json.ts';
import { Button } from './controls.tsx';
import './fields.css';

const WHOLE = String.raw`\s*-?\d+\s*`;
/** Many phones have only a comma for decimals. */
const DECIMAL = String.raw`\s*-?\d+([.,]\d+)?([eE][+\-]?\d+)?\s*`;
/** In `1.500` and `1,500`, the mark can separate thousands or decimals. */
const AMBIGUOUS = /^\s*(-?[1-9]\d{0,2})[.,](\d{3})\s*$/;

export const isAmbiguous = (text: string) => AMBIGUOUS.test(text);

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
  const [text, setText] = useState('');
  // A stored number has only one meaning.
  const [confirmed, confirm] = useState(attributes.defaultValue);
  const [, before, after] = (whole || text === confirmed ? null : AMBIGUOUS.exec(text)) ?? [];
  useLayoutEffect(() => ref.current?.setCustomValidity(before ? 'Choose which number you mean.' : ''), [before]);
  function write(value: string): void {
    const input = ref.current;
    if (!input) return;
    input.value = value;
    input.dispatchEvent(new Event('input', { bubbles: true }));
    input.focus();
  }
  // The number keys of some phones have no minus.
  function negate(): void {
    const value = ref.current?.value ?? '';
    write(value.startsWith('-') ? value.slice(1) : `-${value}`);
  }
  function keepDecimals(): void {
    confirm(text);
    ref.current?.focus();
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
        onInput={(event) => setText(event.currentTarget.value)}
      />
      <Button label="Plus or minus" onClick={negate}>
        ±
      </Button>
      {before && (
        <span class="callout warn row" role="alert">
          <span class="number-question">Which number is {text.trim()}?</span>
          <Button onClick={() => write(`${before}${after}`)}>{`${before}${after}`}</Button>
          <Button onClick={keepDecimals}>{`${before} with the decimals ${after}`}</Button>
        </span>
      )}
    </span>
  );
}
